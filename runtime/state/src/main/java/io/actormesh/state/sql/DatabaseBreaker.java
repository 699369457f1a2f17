package io.actormesh.state.sql;

import java.io.NotSerializableException;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.pattern.CircuitBreaker;
import scala.Function0;
import scala.concurrent.Future;

/**
 * A circuit breaker for database statements. It opens after three consecutive failures. While it is
 * open, statements fail immediately, and one trial statement is allowed every second. A failure
 * that is caused by one invalid value is ignored, because a single entity could otherwise open the
 * breaker for all entities. This class is thread-safe.
 */
public final class DatabaseBreaker {

  private static final int MAX_FAILURES = 3;
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RESET_TIMEOUT = Duration.ofSeconds(1);

  /** The equivalent Pekko circuit breaker settings, for plugins that do not use this class. */
  public static final Map<String, Object> SETTINGS =
      Map.of(
          "max-failures",
          MAX_FAILURES,
          "call-timeout",
          CALL_TIMEOUT,
          "reset-timeout",
          RESET_TIMEOUT);

  private final CircuitBreaker breaker;

  public DatabaseBreaker(Scheduler scheduler) {
    this.breaker = CircuitBreaker.create(scheduler, MAX_FAILURES, CALL_TIMEOUT, RESET_TIMEOUT);
  }

  public <T> Future<T> run(Function0<Future<T>> statement) {
    return breaker.withCircuitBreaker(
        statement, result -> result.isFailure() && !isValueFailure(result.failed().get()));
  }

  /**
   * Returns whether the failure affects only one actor, because a serializer or the database
   * rejected its value.
   */
  private static boolean isValueFailure(Throwable failure) {
    return failure instanceof NotSerializableException
        || failure instanceof IllegalArgumentException
        || SqlErrors.isLockTimeout(failure)
        || SqlErrors.rejectsRow(failure);
  }
}
