package io.actormesh.runtime.state.view;

import org.jspecify.annotations.Nullable;

/**
 * A conditional write of one row of a view.
 *
 * @param expected the sequence number of the stored row that was folded, or 0 if there was none
 * @param sequenceNumber the sequence number of the last applied event
 * @param content the new row, or null if the fold has deleted it
 */
public record RowChange(
    String key, long expected, long sequenceNumber, @Nullable RowContent content) {}
