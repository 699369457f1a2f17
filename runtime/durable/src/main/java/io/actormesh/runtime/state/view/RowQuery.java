package io.actormesh.runtime.state.view;

import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A scan of one or more ranges of an index. Rows are sorted by the {@linkplain #sortColumns() sort
 * columns} and then by key, and null is greater than every other value.
 *
 * @param index the columns of the index, or an empty list to scan by key
 * @param prefixes for each range, the values of the first columns of the index
 * @param after the position after which the scan starts, or null to start at the first row
 */
public record RowQuery(
    List<Column> index,
    List<List<@Nullable Object>> prefixes,
    List<RowCondition> conditions,
    boolean descending,
    @Nullable Position after,
    int offset,
    int limit) {

  /**
   * The position of a row in a scan.
   *
   * @param values the values of the {@linkplain #sortColumns() sort columns}
   */
  public record Position(List<@Nullable Object> values, String key) {}

  /** Returns the columns of the index that follow the prefixes. */
  public List<Column> sortColumns() {
    return index.subList(prefixes.get(0).size(), index.size());
  }

  /**
   * Returns the scan for the first row whose first sort column follows a value, or has any value if
   * that is null.
   */
  public RowQuery nextValue(@Nullable Object previous) {
    List<RowCondition> all = new ArrayList<>(conditions);
    all.add(new RowCondition.Bound(sortColumns().get(0), !descending, false, previous));
    return new RowQuery(index, prefixes, all, descending, null, 0, 1);
  }
}
