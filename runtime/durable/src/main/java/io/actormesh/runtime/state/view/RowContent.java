package io.actormesh.runtime.state.view;

import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a row of a view.
 *
 * @param encoded the exact encoding of the row
 * @param values one value for each of the {@linkplain ViewTable#columns() columns}
 */
public record RowContent(ByteString encoded, List<@Nullable Object> values) {}
