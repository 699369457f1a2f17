package io.actormesh.it.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the journal and the views with plain SQL, independently of the code under test. */
final class StoredData {

  private static final CBORMapper CBOR = new CBORMapper();

  private interface RowReader {
    void read(ResultSet row) throws SQLException, IOException;
  }

  private final PostgresDatabase database;

  StoredData(PostgresDatabase database) {
    this.database = database;
  }

  /** Returns the write IDs in the events of a service or topic, for each account and in order. */
  Map<String, List<String>> journal(String service) throws SQLException, IOException {
    Map<String, List<String>> writes = new TreeMap<>();
    query(
        "select event_payload from event_journal where persistence_id like '%"
            + service
            + "|%' order by persistence_id, sequence_number",
        row -> {
          JsonNode event = CBOR.readTree(row.getBytes(1));
          // The event of a topic contains the encoded message.
          JsonNode deposit =
              event.has("payload") ? CBOR.readTree(event.get("payload").binaryValue()) : event;
          writes
              .computeIfAbsent(deposit.path("account").asText(), account -> new ArrayList<>())
              .add(deposit.path("write").asText());
        });
    return writes;
  }

  /** Returns the write IDs in each row of a view. */
  Map<String, List<String>> rows(View<?> view) throws SQLException, IOException {
    Map<String, List<String>> writes = new TreeMap<>();
    query(
        "select mesh_key, writes from " + view.table().name(),
        row -> writes.put(row.getString(1), List.of(row.getString(2).split(" ", -1))));
    return writes;
  }

  private void query(String sql, RowReader reader) throws SQLException, IOException {
    try (Connection connection = Sql.connect(database.url());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        reader.read(rows);
      }
    }
  }
}
