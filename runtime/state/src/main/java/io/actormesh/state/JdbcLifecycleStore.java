package io.actormesh.state;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.LifecycleStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.journal.EntityTables;
import io.actormesh.state.journal.EventDeletion;
import io.actormesh.state.journal.ExpiryWriter;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.row.Deletions;
import io.actormesh.state.row.FollowUp;
import io.actormesh.state.row.LifecycleTask;
import io.actormesh.state.row.PreparedEvent;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A {@link LifecycleStore} for the JDBC plugin's tables. Thread-safe.
 *
 * <p>An erasure deletes the newest events first, and the snapshots last. A concurrent replay
 * therefore reads a valid beginning of the deleted history, and then the marker. The marker stays,
 * because it holds the sequence number.
 */
record JdbcLifecycleStore(
    ActorSystem<?> system,
    JdbcStateDatabase pool,
    Database database,
    SqlTemplate journal,
    EntityTables entities)
    implements LifecycleStore {

  private static final long MIN_WAIT_MILLIS = Duration.ofSeconds(1).toMillis();
  private static final long MAX_WAIT_MILLIS = Duration.ofDays(1).toMillis();

  private static final String LATER_EVENT =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} > ? LIMIT 1";

  /** The lock keeps an operator's erasure from restarting the sequence numbers during a step. */
  private static final String LOCK_MARKER =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = ? AND "
          + (Deletions.IS_MARKER + " FOR UPDATE");

  @Override
  public boolean isCanceled(StoredReminder expiry) {
    LifecycleTask task = LifecycleTask.read(expiry.message().toArrayUnsafe());
    String sql = journal.expand(LATER_EVENT);
    return pool.run(
        connection -> Jdbc.exists(connection, sql, task.persistenceId(), task.sequenceNumber()));
  }

  @Override
  public CompletionStage<Done> expire(String service, String key, String reminderName) {
    String table = database == Database.POSTGRESQL ? FollowUp.BY_PRIMARY_KEY : Schema.REMINDERS;
    // With an equality on the name, the planner would ignore the order.
    String sql =
        ("SELECT message FROM " + table + " WHERE service = ? AND actor_key = ?")
            + " AND name BETWEEN ? AND ? AND message_type = ? ORDER BY name";
    Object[] values = {service, key, reminderName, reminderName, EXPIRY};
    Optional<LifecycleTask> task =
        pool.run(connection -> Jdbc.first(connection, sql, row -> row.getBytes(1), values))
            .map(LifecycleTask::read);
    if (task.isEmpty()) {
      return CompletableFuture.completedStage(Done.done());
    }
    PreparedEvent expired = new PreparedEvent(task.get().event(), EventOrigin.NONE);
    return ExpiryWriter.write(
        system, task.get(), List.of(expired, PreparedEvent.deletion(service, key)));
  }

  @Override
  public Optional<Duration> erase(StoredReminder erasure) {
    LifecycleTask task = LifecycleTask.read(erasure.message().toArrayUnsafe());
    return pool.run(
        connection -> Jdbc.inTransaction(connection, transaction -> step(transaction, task)));
  }

  private Optional<Duration> step(Connection transaction, LifecycleTask task) throws SQLException {
    String id = task.persistenceId();
    long marker = task.sequenceNumber();
    if (!Jdbc.exists(transaction, journal.expand(LOCK_MARKER), id, marker)) {
      // The erasure of a later deletion, or an operator's, has taken over.
      return Optional.empty();
    }
    if (ConsumerSchema.supports(database)
        && Tables.existsInTransaction(transaction, "actormesh_consumer")
        && EventDeletion.lowestNeeded(transaction, ConsumerRegistry.all(transaction), id)
            < marker) {
      long ageMillis = ApplicationClock.of(system).millis() - task.timestamp();
      return Optional.of(
          Duration.ofMillis(Math.max(MIN_WAIT_MILLIS, Math.min(MAX_WAIT_MILLIS, ageMillis / 2))));
    }
    for (RowRange rows : List.of(entities.events(id), entities.snapshots(id))) {
      Optional<Object> bound = rows.boundBefore(transaction, database, marker);
      var unused = rows.deleteBetween(transaction, bound.orElse(-1L), marker);
      if (bound.isPresent()) {
        return Optional.of(Duration.ZERO);
      }
    }
    return Optional.empty();
  }
}
