package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.SqlTemplate;
import io.actormesh.state.sql.TableSequence;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the PostgreSQL sequences that are behind their tables, because logical replication copies
 * only rows. It advances them if the user may, and reports them otherwise. The check runs at
 * startup, after a write has received a used number, and while it has a warning. Thread-safe.
 */
public final class SequenceCheck implements Extension {

  private static final Logger LOG = LoggerFactory.getLogger(SequenceCheck.class);

  private static final AbstractExtensionId<SequenceCheck> ID =
      new AbstractExtensionId<>() {
        @Override
        public SequenceCheck createExtension(ExtendedActorSystem system) {
          return new SequenceCheck(system.settings().config());
        }
      };

  private record Column(String table, String name) {

    static Column of(Config config, String plugin, String table, String column) {
      SqlTemplate names = new SqlTemplate(config.getConfig(plugin + ".tables"), List.of(table));
      return new Column(names.expand("{" + table + "}"), names.expand("{" + column + "}"));
    }
  }

  private final Column ordering;
  private final List<Column> columns;
  private final AtomicBoolean due = new AtomicBoolean(true);
  private volatile @Nullable TableSequence journal;
  private volatile List<String> warnings = List.of();

  private SequenceCheck(Config config) {
    ordering = Column.of(config, "jdbc-journal", "event_journal", "ordering");
    columns =
        List.of(
            ordering,
            Column.of(config, "jdbc-durable-state-store", "durable_state", "globalOffset"),
            new Column("actormesh_consumer", "id"));
  }

  public static SequenceCheck of(ActorSystem system) {
    return ID.get(system);
  }

  /** Checks the sequences if there is a reason to. Blocks, and never fails. */
  public void runIfDue(Connection connection) {
    if (!due.getAndSet(false) && warnings.isEmpty()) {
      return;
    }
    List<String> found = new ArrayList<>();
    for (Column column : columns) {
      try {
        check(connection, column).ifPresent(found::add);
      } catch (SQLException e) {
        LOG.debug("Failed to check the sequence of {}", column.table(), e);
        // Class 42 means a missing privilege or function, which a retry would not change.
        if (!String.valueOf(e.getSQLState()).startsWith("42")) {
          due.set(true);
        }
      }
    }
    warnings = List.copyOf(found);
  }

  private Optional<String> check(Connection connection, Column column) throws SQLException {
    TableSequence sequence =
        TableSequence.find(connection, column.table(), column.name()).orElse(null);
    if (column.equals(ordering)) {
      journal = sequence;
    }
    if (sequence == null || !sequence.isBehind(connection)) {
      return Optional.empty();
    }
    if (!sequence.writable()) {
      return Optional.of(sequence.advice());
    }
    boolean advanced =
        Jdbc.inTransaction(
            connection,
            transaction -> {
              // Without the lock, a second node could set the sequence back behind new rows.
              Jdbc.execute(transaction, Tables.POSTGRESQL_LOCK);
              return Jdbc.exists(transaction, sequence.repair());
            });
    if (advanced) {
      LOG.warn("{} This node has advanced it with: {}", sequence.problem(), sequence.repair());
    }
    return Optional.empty();
  }

  /** Returns a warning for each sequence that is behind, and that this user cannot advance. */
  public List<String> warnings() {
    return warnings;
  }

  /** Returns an exception that names the cause of a constraint violation in the journal. */
  SQLException explain(SQLException violation) {
    TableSequence sequence = journal;
    List<String> indexes =
        sequence == null ? List.of("event_journal_ordering_idx") : sequence.indexes();
    // The server's language determines the rest of the message, including the quotation marks.
    String message = SqlErrors.describe(violation);
    if (indexes.stream().noneMatch(index -> containsName(message, index))) {
      return SqlErrors.sequenceConflict();
    }
    due.set(true);
    return new SQLException(
        "The event's ordering number is already in use. "
            + (sequence == null
                ? "The sequence of "
                    + ordering.table()
                    + " is behind its rows. Advance it with setval"
                : sequence.advice()),
        violation.getSQLState());
  }

  private static boolean containsName(String message, String name) {
    return Pattern.compile("(?<!\\w)" + Pattern.quote(name) + "(?!\\w)").matcher(message).find();
  }
}
