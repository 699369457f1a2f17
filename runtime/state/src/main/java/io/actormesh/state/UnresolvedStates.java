package io.actormesh.state;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * The writes of durable state on this node that are in flight or have failed. Either may still
 * commit, so a recovery waits for it. Thread-safe.
 */
final class UnresolvedStates {
  private static final int MAX_FAILED = 100_000;

  /** An insert waits for an open insert or update of the same key. It is always rolled back. */
  private static final String PROBE =
      "INSERT INTO {durable_state} ({globalOffset}, {persistenceId}, {revision}, {statePayload},"
          + " {stateSerId}, {stateTimestamp}) VALUES (0, ?, 0, '', 0, 0) ON CONFLICT DO NOTHING";

  private final Map<String, Future<?>> writes = new ConcurrentHashMap<>();
  private final PooledStatements statements;
  private final String probeSql;

  /** Whether a failed write was not recorded, so that every recovery has to check the database. */
  private volatile boolean overflowed;

  UnresolvedStates(PooledStatements statements, SqlTemplate tables) {
    this.statements = statements;
    this.probeSql = tables.expand(PROBE);
  }

  <T> Future<T> track(String id, Future<T> write) {
    writes.put(id, write);
    return write.transform(
        outcome -> {
          if (outcome.isFailure() && writes.size() > MAX_FAILED) {
            overflowed = true;
          }
          if (outcome.isSuccess() || overflowed) {
            writes.remove(id, write);
          }
          return outcome;
        },
        ExecutionContext.parasitic$.MODULE$);
  }

  /** Returns a future that succeeds when no earlier write can change an actor's state. */
  Future<Boolean> resolve(String id) {
    Future<?> write = writes.get(id);
    if (write == null) {
      return overflowed ? probe(id) : Future.successful(true);
    }
    return write
        .transformWith(ended -> probe(id), ExecutionContext.parasitic$.MODULE$)
        .map(resolved -> writes.remove(id, write), ExecutionContext.parasitic$.MODULE$);
  }

  private Future<Boolean> probe(String id) {
    return PooledStatements.asScala(
        statements.run(
            connection ->
                !connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")
                    || Connections.inTransaction(
                        connection, transaction -> probe(transaction, id))));
  }

  private boolean probe(Connection transaction, String id) throws SQLException {
    Jdbc.execute(transaction, "SET LOCAL lock_timeout = '500ms'");
    Jdbc.update(transaction, probeSql, id);
    transaction.rollback();
    return true;
  }
}
