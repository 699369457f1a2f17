package io.actormesh.runtime.state.view;

import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the rows of a scan, in addition to the values of the first columns of its index.
 */
public sealed interface RowCondition {
  Column column();

  /**
   * The condition that a column, or any element of a list, has one of several values.
   *
   * @param values the values, or an empty list to require null
   * @param suffixes the hashes with which those values end if an index has shortened them
   */
  record OneOf(Column column, List<Object> values, List<String> suffixes) implements RowCondition {}

  /** One end of a range, which never contains null. A null value leaves that end open. */
  record Bound(Column column, boolean lower, boolean inclusive, @Nullable Object value)
      implements RowCondition {}
}
