package io.actormesh.state.row;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.typesafe.config.Config;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * The latest entity writes that the database has acknowledged to this node. A server loses only the
 * end of its log, so all earlier commits exist if these do. Thread-safe.
 */
public final class RecentCommits implements Extension {

  /** The number of writes to keep. Concurrent commits may be acknowledged out of order. */
  private static final int MAX_WRITES = 32;

  private static final String EVENT =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = ? AND {writer} = ?";

  private static final String STATE =
      "SELECT 1 FROM {durable_state} WHERE {persistenceId} = ? AND {revision} >= ?";

  /** Deleting events keeps the row with the highest sequence number. */
  private static final String LATER_EVENT =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? HAVING min({sequenceNumber}) > ?";

  private static final AbstractExtensionId<RecentCommits> ID =
      new AbstractExtensionId<>() {
        @Override
        public RecentCommits createExtension(ExtendedActorSystem system) {
          return new RecentCommits(system.settings().config());
        }
      };

  /** An event, or a durable state if the writer is null. */
  private record Write(String persistenceId, long number, @Nullable String writer) {}

  private final SqlTemplate journal;
  private final SqlTemplate states;

  @GuardedBy("this") private final Deque<Write> writes = new ArrayDeque<>();

  private RecentCommits(Config config) {
    this.journal = ConsumerSchema.journal(config);
    this.states =
        new SqlTemplate(
            config.getConfig("jdbc-durable-state-store.tables"), List.of("durable_state"));
  }

  public static RecentCommits of(ActorSystem system) {
    return ID.get(system);
  }

  public void onEvent(JournalRow row) {
    add(new Write(row.persistenceId(), row.sequenceNumber(), row.writer()));
  }

  public void onState(String persistenceId, long revision) {
    add(new Write(persistenceId, revision, null));
  }

  private synchronized void add(Write write) {
    if (writes.size() == MAX_WRITES) {
      writes.removeFirst();
    }
    writes.addLast(write);
  }

  public synchronized void onErased(String persistenceId) {
    writes.removeIf(write -> write.persistenceId().equals(persistenceId));
  }

  /** Removes all writes, after the node has discarded its entities. */
  public synchronized void clear() {
    writes.clear();
  }

  /** Returns whether a PostgreSQL database still has all the writes. This method blocks. */
  public boolean existIn(Connection connection) throws SQLException {
    List<Write> expected;
    synchronized (this) {
      expected = List.copyOf(writes);
    }
    for (Write write : expected) {
      if (!exists(connection, write)) {
        return false;
      }
    }
    return true;
  }

  private boolean exists(Connection connection, Write write) throws SQLException {
    String id = write.persistenceId();
    String writer = write.writer();
    return writer == null
        ? Jdbc.exists(connection, states.expand(STATE), id, write.number())
        : Jdbc.exists(connection, journal.expand(EVENT), id, write.number(), writer)
            || Jdbc.exists(connection, journal.expand(LATER_EVENT), id, write.number())
            || Deletions.follows(connection, journal, id, write.number() - 1);
  }
}
