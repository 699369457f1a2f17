package io.actormesh.state.sql;

import io.actormesh.runtime.failure.StageFailures;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.util.Failure;
import scala.util.Success;
import scala.util.Try;
import slick.dbio.DBIOAction;
import slick.jdbc.JdbcBackend.JdbcDatabaseDef;
import slick.jdbc.SimpleJdbcAction;

/**
 * An executor that runs JDBC statements on the threads and connections of the plugin's pool. This
 * class is thread-safe.
 */
public final class PooledStatements {

  /** A unit of work that uses an auto-commit connection. */
  public interface Work<T> {
    T execute(Connection connection) throws SQLException;
  }

  private final JdbcDatabaseDef database;

  public PooledStatements(JdbcDatabaseDef database) {
    this.database = database;
  }

  /**
   * Runs {@code work} asynchronously. The future completes on a pool thread after the connection
   * has been released.
   */
  // The cast is needed because Java cannot express the Scala type that Slick requires.
  @SuppressWarnings({"rawtypes", "unchecked"})
  public <T> CompletableFuture<T> run(Work<T> work) {
    DBIOAction action =
        new SimpleJdbcAction<>(context -> attempt(work, context.connection()).get());
    Future<T> running = database.run(action);
    CompletableFuture<T> result = new CompletableFuture<>();
    running.onComplete(
        done -> done.fold(result::completeExceptionally, result::complete),
        ExecutionContext.parasitic$.MODULE$);
    return result;
  }

  /**
   * Runs {@code work} and captures its outcome in a {@code Try}, whose {@code get()} rethrows even
   * a checked exception without wrapping it.
   */
  private static <T> Try<T> attempt(Work<T> work, Connection connection) {
    try {
      return new Success<>(work.execute(connection));
    } catch (SQLException e) {
      return new Failure<>(e);
    }
  }

  /**
   * Converts a Java future to a Scala future. A {@code CompletionException} is unwrapped, so that
   * Pekko reports the actual cause to callers.
   */
  public static <T> Future<T> asScala(CompletableFuture<? extends T> stage) {
    Promise<T> promise = Promise.apply();
    var unused =
        stage.whenComplete(
            (value, failure) ->
                promise.complete(
                    failure == null
                        ? new Success<>(value)
                        : new Failure<>(StageFailures.unwrap(failure))));
    return promise.future();
  }
}
