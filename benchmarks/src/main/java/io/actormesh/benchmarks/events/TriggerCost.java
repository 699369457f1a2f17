package io.actormesh.benchmarks.events;

import static io.actormesh.benchmarks.events.EventsBenchmark.print;
import static io.actormesh.benchmarks.events.EventsBenchmark.scaled;

import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.benchmarks.events.Account.Deposited;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Measures the CPU time that the consumer triggers add in PostgreSQL for a service without
 * consumers. One connection writes to the journal with the triggers disabled and enabled in turn.
 */
final class TriggerCost {

  private static final int CONSUMERS = 3;
  private static final int ROUNDS = 5;
  private static final int BATCH = 16;
  private static final String INSERT =
      """
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
          adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
        SELECT ?, number, 'b3a1c0de-0000-4000-8000-000000000000', 0,
            '', 1, '1/accounts/deposited', '\\xbf6563656e747301ff'
          FROM generate_series(1, %d) number
      """;
  private static final String DELETE = "DELETE FROM event_journal WHERE persistence_id = ?";

  private final Connection connection;
  private final List<Long> backend;

  private TriggerCost(Connection connection) throws SQLException {
    this.connection = connection;
    try (Statement statement = connection.createStatement();
        ResultSet pid = statement.executeQuery("SELECT pg_backend_pid()")) {
      this.backend = List.of(pid.next() ? pid.getLong(1) : 0);
    }
    execute("SET synchronous_commit = off; SET enable_seqscan = off");
  }

  static void measure(EventStore store) throws SQLException {
    registerConsumers(store);
    List<String> names = List.of("insert 1", "insert " + BATCH, "delete, per event");
    double[][] without = new double[ROUNDS][];
    double[][] with = new double[ROUNDS][];
    try (Connection connection = DriverManager.getConnection(store.url())) {
      TriggerCost cost = new TriggerCost(connection);
      for (int round = 0; round < ROUNDS; round++) {
        without[round] = cost.round("DISABLE");
        with[round] = cost.round("ENABLE");
      }
    }
    print("%-20s %16s %16s", "CPU us", "without triggers", "added");
    for (int row = 0; row < names.size(); row++) {
      double baseline = median(without, row);
      print("%-20s %16.1f %16.1f", names.get(row), baseline, median(with, row) - baseline);
    }
  }

  private static void registerConsumers(EventStore store) {
    MeshNodeBuilder node = AccountNode.builder(store, Map.of());
    for (int i = 0; i < CONSUMERS; i++) {
      node.consume(
          EventConsumer.fromNow("consumer-" + i, Account.CONSUMED, Deposited.class),
          (event, clients) -> CompletableFuture.completedFuture(true));
    }
    node.start().close();
  }

  /** Returns the CPU time of a single insert, a batch insert and one event's deletion, in µs. */
  private double[] round(String triggerAction) throws SQLException {
    execute("TRUNCATE event_journal CASCADE");
    for (String trigger : List.of("actormesh_capture", "actormesh_retain")) {
      execute("ALTER TABLE event_journal " + triggerAction + " TRIGGER " + trigger);
    }
    return new double[] {
      cpuMicros(INSERT.formatted(1), "single", scaled(10_000)),
      cpuMicros(INSERT.formatted(BATCH), "batch", scaled(4_000)),
      cpuMicros(DELETE, "batch", scaled(4_000)) / BATCH
    };
  }

  private double cpuMicros(String sql, String keyPrefix, int keys) throws SQLException {
    double before = CpuMeter.seconds(backend);
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int key = 0; key < keys; key++) {
        statement.setString(1, Account.PLAIN.name() + "|" + keyPrefix + key);
        if (statement.executeUpdate() == 0) {
          throw new IllegalStateException("The statement changed no row: " + sql);
        }
      }
    }
    return (CpuMeter.seconds(backend) - before) * 1e6 / keys;
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static double median(double[][] rounds, int row) {
    return Arrays.stream(rounds).mapToDouble(round -> round[row]).sorted().toArray()[ROUNDS / 2];
  }
}
