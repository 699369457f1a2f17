package io.actormesh.state.row;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.RegisteredConsumer.Phase;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.TableSequence;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Access to the table of registered consumers. All methods block. */
public final class ConsumerRegistry {

  /**
   * A consumer and the progress of its registration.
   *
   * @param revision a number that increases whenever the partition count changes
   * @param repartitionAt the next partition to examine, or null if no rows need to move
   * @param repartitionAfter the last examined key of that partition, or later the position of
   *     {@code Backfill} in the source's range
   * @param backfillAfter the last backfilled persistence ID, the marker of a {@link TopicBackfill},
   *     or null if no backfill is outstanding
   */
  public record Entry(
      RegisteredConsumer consumer,
      int format,
      int revision,
      @Nullable Integer repartitionAt,
      String repartitionAfter,
      @Nullable String backfillAfter) {}

  private static final String SELECT = "SELECT * FROM actormesh_consumer WHERE ";

  private static final String INSERT =
      """
      INSERT INTO actormesh_consumer (name, format, service, id_prefix, partitions, phase, revision,
          backfill_after, incomplete_keys, derived_table, derived_key, registered_at)
        VALUES (?, ?, ?, ?, ?, 'AWAITING_WRITERS', 0, ?, 0, ?, ?, ?)\
      """;

  private static final String REPARTITION =
      """
      UPDATE actormesh_consumer SET partitions = ?, phase = 'AWAITING_WRITERS',
          revision = revision + 1, repartition_at = 0, repartition_after = ''
        WHERE id = ? AND partitions <> ?\
      """;

  private ConsumerRegistry() {}

  public static List<RegisteredConsumer> all(Connection connection) throws SQLException {
    return Jdbc.query(
        connection, SELECT + "name > '' ORDER BY name", row -> toEntry(row).consumer());
  }

  /** Returns the consumers that receive the events of a persistence ID. */
  public static List<RegisteredConsumer> of(Connection connection, String persistenceId)
      throws SQLException {
    return all(connection).stream()
        .filter(consumer -> persistenceId.startsWith(consumer.source().idPrefix()))
        .toList();
  }

  public static Optional<Entry> find(Connection connection, String name) throws SQLException {
    return Jdbc.first(connection, SELECT + "name = ?", ConsumerRegistry::toEntry, name);
  }

  /** Returns a consumer's entry and locks it until the end of the transaction. */
  public static Optional<Entry> lock(Connection transaction, int id) throws SQLException {
    String sql = SELECT + "id = ? AND name IS NOT NULL FOR UPDATE";
    return Jdbc.first(transaction, sql, ConsumerRegistry::toEntry, id);
  }

  /** Inserts a consumer, unless another node has just inserted it. */
  public static void insert(Connection connection, ConsumerRegistration registration, Instant now)
      throws SQLException {
    EventSource source = registration.source();
    try {
      Jdbc.update(
          connection,
          INSERT,
          registration.name(),
          ConsumerSchema.FORMAT,
          source.service(),
          source.idPrefix(),
          source.partitions(),
          registration.fromBeginning()
              ? ""
              : registration.storedAfter().map(TopicBackfill::marker).orElse(null),
          registration.derivedTable().map(DerivedTable::table).orElse(null),
          registration.derivedTable().map(DerivedTable::keyColumn).orElse(null),
          now.toEpochMilli());
    } catch (SQLException e) {
      if (!SqlErrors.violatesConstraint(e)) {
        throw e;
      }
      // PostgreSQL's name for the primary key. H2 has another one.
      if (SqlErrors.describe(e).contains("actormesh_consumer_pkey")) {
        throw TableSequence.find(connection, "actormesh_consumer", "id")
            .map(
                sequence ->
                    new SQLException(
                        "The consumer's ID is already in use. " + sequence.advice(),
                        e.getSQLState()))
            .orElse(e);
      }
    }
  }

  /** Records a new service name or partition count. */
  public static void update(Connection connection, int id, EventSource source) throws SQLException {
    Jdbc.update(
        connection, "UPDATE actormesh_consumer SET service = ? WHERE id = ?", source.service(), id);
    Jdbc.update(connection, REPARTITION, source.partitions(), id, source.partitions());
  }

  public static boolean retire(Connection connection, String name) throws SQLException {
    String sql = "UPDATE actormesh_consumer SET name = NULL WHERE name = ?";
    return Jdbc.update(connection, sql, name) > 0;
  }

  private static Entry toEntry(ResultSet row) throws SQLException {
    String table = row.getString("derived_table");
    RegisteredConsumer consumer =
        new RegisteredConsumer(
            row.getInt("id"),
            row.getString("name"),
            new EventSource(
                row.getString("service"), row.getString("id_prefix"), row.getInt("partitions")),
            Phase.valueOf(row.getString("phase")),
            Instant.ofEpochMilli(row.getLong("registered_at")),
            row.getLong("incomplete_keys"),
            table == null
                ? Optional.empty()
                : Optional.of(new DerivedTable(table, row.getString("derived_key"))));
    return new Entry(
        consumer,
        row.getInt("format"),
        row.getInt("revision"),
        row.getObject("repartition_at", Integer.class),
        requireNonNullElse(row.getString("repartition_after"), ""),
        row.getString("backfill_after"));
  }
}
