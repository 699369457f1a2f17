package io.actormesh.state.view;

import io.actormesh.runtime.state.view.ListChange;
import io.actormesh.runtime.state.view.RowChange;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes the tables of a view's indexed lists. The caller's transaction has locked the rows. */
final class ViewLists {
  private ViewLists() {}

  static void write(Connection transaction, ViewTable table, List<RowChange> changes)
      throws SQLException {
    List<Column> lists = table.lists();
    for (int i = 0; i < lists.size(); i++) {
      List<Object[]> cleared = new ArrayList<>();
      List<Object[]> removed = new ArrayList<>();
      List<Object[]> added = new ArrayList<>();
      for (RowChange row : changes) {
        ListChange change = row.lists().get(i);
        if (change.removed() == null) {
          cleared.add(new Object[] {row.key()});
        } else {
          change.removed().forEach(element -> removed.add(new Object[] {row.key(), element}));
        }
        change
            .added()
            .forEach(
                values ->
                    added.add(Stream.concat(Stream.of(row.key()), values.stream()).toArray()));
      }
      String name = ViewSchema.quote(table.nameOf(lists.get(i)));
      List<String> columns = table.columnsOf(lists.get(i)).stream().map(ViewSchema::name).toList();
      String delete = "DELETE FROM " + name + " WHERE mesh_key = ?";
      Jdbc.batch(transaction, delete, cleared);
      Jdbc.batch(transaction, delete + " AND " + columns.get(0) + " = ?", removed);
      Jdbc.batch(
          transaction,
          "INSERT INTO "
              + name
              + " (mesh_key, "
              + String.join(", ", columns)
              + ") VALUES (?"
              + ", ?".repeat(columns.size())
              + ")",
          added);
    }
  }
}
