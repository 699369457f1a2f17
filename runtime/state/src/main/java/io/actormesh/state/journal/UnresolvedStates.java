package io.actormesh.state.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlTemplate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.duration.Deadline;
import scala.jdk.javaapi.DurationConverters;

/**
 * Makes the recovery of a durable state wait for a write that may still commit. A probe for the key
 * is a write itself, so it runs only shortly after a failure, or while the table has an old open
 * write of any node. Thread-safe.
 */
final class UnresolvedStates {
  private static final ExecutionContext DIRECT = ExecutionContext.parasitic$.MODULE$;
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  /** The time after which a check is certain to count a failed write as old. */
  private static final Duration FAILURE_WINDOW = Duration.ofSeconds(2);

  private static final String OLD_WRITE =
      "SELECT 1 FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE relation = to_regclass(?)"
          + " AND mode = 'RowExclusiveLock' AND coalesce(xact_start < now() - INTERVAL '1 s', true)";

  /** An insert waits for an open insert or update of the same key. It is always rolled back. */
  private static final String PROBE =
      "INSERT INTO {durable_state} ({globalOffset}, {persistenceId}, {revision}, {statePayload},"
          + " {stateSerId}, {stateTimestamp}) VALUES (0, ?, 0, '', 0, 0) ON CONFLICT DO NOTHING";

  private final Map<String, Future<?>> inFlight = new ConcurrentHashMap<>();
  private final PooledStatements statements;
  private final SqlTemplate tables;
  private final boolean postgres;

  @GuardedBy("this") private CompletableFuture<Boolean> suspect = CompletableFuture.completedFuture(false);

  @GuardedBy("this") private Deadline nextCheck = Deadline.now();

  UnresolvedStates(PooledStatements statements, SqlTemplate tables, boolean postgres) {
    this.statements = statements;
    this.tables = tables;
    this.postgres = postgres;
  }

  <T> Future<T> track(String id, Future<T> write) {
    Future<T> recorded =
        write.transform(
            outcome -> {
              if (outcome.isFailure()) {
                setSuspect(CompletableFuture.completedFuture(true), FAILURE_WINDOW);
              }
              return outcome;
            },
            DIRECT);
    inFlight.put(id, recorded);
    recorded.onComplete(outcome -> inFlight.remove(id, recorded), DIRECT);
    return recorded;
  }

  /** Returns a future that succeeds when no earlier write can change an actor's state. */
  Future<Boolean> resolve(String id) {
    return inFlight
        .getOrDefault(id, Future.unit())
        .transformWith(
            ended ->
                postgres
                    ? PooledStatements.asScala(
                        isSuspect()
                            .thenCompose(
                                open -> open ? probe(id) : CompletableFuture.completedFuture(true)))
                    : Future.successful(true),
            DIRECT);
  }

  private synchronized CompletableFuture<Boolean> isSuspect() {
    if (nextCheck.isOverdue() || suspect.isCompletedExceptionally()) {
      setSuspect(
          statements.run(
              connection -> Jdbc.exists(connection, OLD_WRITE, tables.expand("{durable_state}"))),
          CHECK_INTERVAL);
    }
    return suspect;
  }

  private synchronized void setSuspect(CompletableFuture<Boolean> value, Duration validity) {
    suspect = value;
    nextCheck = DurationConverters.toScala(validity).fromNow();
  }

  private CompletableFuture<Boolean> probe(String id) {
    PooledStatements.Work<Boolean> probe =
        transaction -> {
          Jdbc.execute(transaction, "SET LOCAL lock_timeout = '500ms'");
          Jdbc.update(transaction, tables.expand(PROBE), id);
          transaction.rollback();
          return true;
        };
    return statements.run(connection -> Jdbc.inTransaction(connection, probe));
  }
}
