package io.actormesh.benchmarks.aged;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Ages a database by copying events that the application has written. */
record History(String url) {

  private static final String COPY =
      """
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
          adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
        SELECT ? || k, n, writer, write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload
          FROM (SELECT * FROM event_journal WHERE persistence_id = ? LIMIT 1) original,
            generate_series(1, ?) k, generate_series(1, ?) n\
      """;

  /**
   * Creates entities whose keys are a prefix and the numbers from 1.
   *
   * @param bytes the size of the events, which selects the entity {@code heavy|sample<bytes>}
   * @param consumed whether the trigger must run, which would only slow the other services
   */
  void add(String prefix, int keys, int events, int bytes, boolean consumed) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement session = connection.createStatement();
        PreparedStatement copy = connection.prepareStatement(COPY)) {
      session.execute("SET session_replication_role = " + (consumed ? "origin" : "replica"));
      copy.setString(1, prefix);
      copy.setString(2, "heavy|sample" + bytes);
      copy.setInt(3, keys);
      copy.setInt(4, events);
      copy.executeUpdate();
    }
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  long count(String rows) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery("SELECT count(*) FROM " + rows)) {
      return count.next() ? count.getLong(1) : 0;
    }
  }
}
