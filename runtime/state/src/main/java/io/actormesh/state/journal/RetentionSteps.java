package io.actormesh.state.journal;

import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * Divides the deletion of an actor's old events into steps. Each is a complete deletion up to a
 * lower number, so the actor's next deletion continues after a failure.
 */
final class RetentionSteps {

  private static final String NEXT_BOUND =
      "SELECT {sequenceNumber} FROM {event_journal} WHERE {persistenceId} = ?"
          + " AND {sequenceNumber} > ? AND {sequenceNumber} < ? AND NOT {deleted}"
          + (" ORDER BY {persistenceId}, {sequenceNumber} LIMIT 1 OFFSET " + (RowRange.STEP - 1));

  /** A deletion keeps its last event as a row that is marked as deleted. */
  private static final String LAST_DELETED =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = ? AND {deleted}";

  private final String nextBoundSql;
  private final String lastDeletedSql;
  private final PooledStatements statements;

  RetentionSteps(SqlTemplate journal, PooledStatements statements) {
    this.nextBoundSql = journal.expand(NEXT_BOUND);
    this.lastDeletedSql = journal.expand(LAST_DELETED);
    this.statements = statements;
  }

  /** Calls {@code deleteUpTo} with ascending numbers, the last of which is {@code upTo}. */
  CompletableFuture<?> run(String id, long upTo, LongFunction<CompletionStage<?>> deleteUpTo) {
    return upTo <= RowRange.STEP
        ? deleteUpTo.apply(upTo).toCompletableFuture()
        : step(id, 0, upTo, deleteUpTo);
  }

  private CompletableFuture<Boolean> step(
      String id, long done, long upTo, LongFunction<CompletionStage<?>> deleteUpTo) {
    return statements
        .run(connection -> nextBound(connection, id, done, upTo))
        .thenCompose(
            bound ->
                bound == 0
                    ? CompletableFuture.completedFuture(true)
                    : deleteUpTo
                        .apply(bound)
                        .thenCompose(
                            deleted ->
                                bound == upTo
                                    ? CompletableFuture.completedFuture(true)
                                    : step(id, bound, upTo, deleteUpTo)));
  }

  /**
   * Returns 0 if an erasure or a later deletion has taken over, after which a key may be reused.
   */
  private long nextBound(Connection connection, String id, long done, long upTo)
      throws SQLException {
    return done > 0 && !Jdbc.exists(connection, lastDeletedSql, id, done)
        ? 0
        : Jdbc.first(connection, nextBoundSql, row -> row.getLong(1), id, done, upTo).orElse(upTo);
  }
}
