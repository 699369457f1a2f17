package io.actormesh.runtime.state.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A conditional write of one row of a view.
 *
 * @param expected the sequence number of the stored row that was folded, or 0 if there was none
 * @param sequenceNumber the sequence number of the last applied event
 * @param content the new row, or null if the fold has deleted it
 * @param lists one change for each of the {@linkplain ViewTable#lists() indexed lists}
 */
public record RowChange(
    String key,
    long expected,
    long sequenceNumber,
    @Nullable RowContent content,
    List<ListChange> lists) {}
