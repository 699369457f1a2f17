package io.actormesh.runtime.state.view;

import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A row that has been read from the table of a view.
 *
 * @param sequenceNumber the sequence number of the last applied event
 * @param encoded the encoded row, or null if the fold has deleted it
 */
public record ViewRow(String key, long sequenceNumber, @Nullable ByteString encoded) {}
