package io.actormesh.runtime.view;

import io.actormesh.runtime.state.view.ListChange;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a row has in the table of one indexed list.
 *
 * @param shared the values of the columns other than the element
 */
record ListEntries(Set<Object> elements, List<@Nullable Object> shared) {
  private static final ListEntries NONE = new ListEntries(Set.of(), List.of());

  /** Returns the entries of each indexed list of a row. */
  static <R> List<ListEntries> of(RowMapping<R> mapping, Optional<R> row) {
    return mapping.table().lists().stream()
        .map(list -> row.map(present -> of(mapping, present, list)).orElse(NONE))
        .toList();
  }

  private static <R> ListEntries of(RowMapping<R> mapping, R row, Column list) {
    List<Column> columns = mapping.table().columnsOf(list);
    return new ListEntries(
        mapping.elements(row, list).keySet(),
        mapping.values(row, columns.subList(1, columns.size())));
  }

  /**
   * Returns the changes between two rows. The entries of the first are null if they are unknown.
   */
  static List<ListChange> changes(@Nullable List<ListEntries> before, List<ListEntries> after) {
    return IntStream.range(0, after.size())
        .mapToObj(i -> after.get(i).since(before == null ? null : before.get(i)))
        .toList();
  }

  private ListChange since(@Nullable ListEntries before) {
    if (before == null || !(before.elements.isEmpty() || before.shared.equals(shared))) {
      return new ListChange(null, rowsWithout(Set.of()));
    }
    return new ListChange(
        before.elements.stream().filter(each -> !elements.contains(each)).toList(),
        rowsWithout(before.elements));
  }

  private List<List<@Nullable Object>> rowsWithout(Set<Object> existing) {
    return elements.stream()
        .filter(each -> !existing.contains(each))
        .map(each -> Stream.concat(Stream.of(each), shared.stream()).toList())
        .toList();
  }
}
