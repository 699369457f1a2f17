package io.actormesh.runtime.state.view;

import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A range scan of one index of a view. Rows are sorted by the columns of the index and then by key,
 * and null is greater than every other value.
 *
 * @param index the columns of the index, or an empty list to scan by key
 * @param filters the required values of the first columns of the index
 * @param after the position after which the scan starts, or null to start at the first row
 */
public record RowQuery(
    List<Column> index,
    List<@Nullable Object> filters,
    boolean descending,
    @Nullable Position after,
    int limit) {

  /**
   * The position of a row in a scan.
   *
   * @param values the values of the {@linkplain #sortColumns() sort columns}
   */
  public record Position(List<@Nullable Object> values, String key) {}

  /** Returns the columns of the index that have no filter. */
  public List<Column> sortColumns() {
    return index.subList(filters.size(), index.size());
  }
}
