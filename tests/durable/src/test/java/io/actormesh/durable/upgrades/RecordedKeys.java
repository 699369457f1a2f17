package io.actormesh.durable.upgrades;

import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;

/** A table in the dump with the idempotency keys that the writer's actions have received. */
final class RecordedKeys {

  private RecordedKeys() {}

  static void write(String url, Map<String, String> keys) throws SQLException {
    StringBuilder sql =
        new StringBuilder(
            "create table if not exists recorded_key (task varchar(100), task_key varchar(255));");
    new TreeMap<>(keys)
        .forEach(
            (task, key) ->
                sql.append("insert into recorded_key values ('%s', '%s');".formatted(task, key)));
    Sql.execute(url, sql.toString());
  }

  static String read(String url, String task) throws SQLException {
    try (Connection connection = Sql.connect(url)) {
      String select = "select task_key from recorded_key where task = '" + task + "'";
      return Sql.query(connection, select, row -> row.getString(1)).get(0);
    }
  }
}
