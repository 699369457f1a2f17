package io.actormesh.client;

import io.actormesh.client.HttpWorkflowStatus.Phase;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Queries a workflow instance until it has a result. Between two queries it holds no connection, so
 * waiting for many instances does not use up the calls that a client can have in flight.
 */
final class StatusPoll<S> {

  private static final ExponentialBackoff PAUSES =
      new ExponentialBackoff(Duration.ofMillis(20), Duration.ofSeconds(1));

  /** A query may outlast a short timeout, so that a finished instance is always found. */
  private static final Duration MIN_DEADLINE = Duration.ofSeconds(2);

  /** The statuses of the failures that an outage, a move or an overload causes. */
  private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

  private final WorkflowCalls calls;
  private final Duration timeout;
  private final long startNanos;

  /** Starts a query with the given deadline. */
  private final Function<Duration, CompletableFuture<Optional<HttpWorkflowStatus<S>>>> status;

  private final CompletableFuture<HttpWorkflowStatus<S>> result = new CompletableFuture<>();

  /** The latest query, which would otherwise be retried after the wait has been canceled. */
  private volatile Future<?> inFlight = result;

  StatusPoll(
      WorkflowCalls calls,
      Duration timeout,
      Function<Duration, CompletableFuture<Optional<HttpWorkflowStatus<S>>>> status) {
    this.calls = calls;
    this.timeout = timeout;
    this.status = status;
    this.startNanos = calls.transport.timers.nowNanos();
  }

  /** Returns the final status. Canceling the future ends the queries. */
  CompletableFuture<HttpWorkflowStatus<S>> start() {
    var unused = result.whenComplete((found, failure) -> inFlight.cancel(false));
    query(0, null);
    return result;
  }

  private Duration remaining() {
    return timeout.minusNanos(calls.transport.timers.nowNanos() - startNanos);
  }

  private void query(int count, @Nullable MeshFailure cause) {
    if (!result.isDone()) {
      // A query that follows a failure would spend the additional time on retries.
      Duration left =
          cause != null ? remaining() : Collections.max(List.of(remaining(), MIN_DEADLINE));
      if (left.compareTo(Duration.ZERO) <= 0) {
        Transport.EXECUTOR.execute(() -> repeat(count, cause));
        return;
      }
      var query = status.apply(Collections.min(List.of(left, calls.deadline)));
      inFlight = query;
      if (result.isDone()) {
        query.cancel(false);
      }
      var unused =
          query.whenComplete(
              (found, failure) -> {
                if (failure == null) {
                  onStatus(found, count);
                } else {
                  onFailure(StageFailures.unwrap(failure), count);
                }
              });
    }
  }

  private void onStatus(Optional<HttpWorkflowStatus<S>> found, int count) {
    if (found.isEmpty()) {
      result.completeExceptionally(
          new NoSuchElementException(
              "No instance of "
                  + calls.workflow
                  + " has this ID. It has not been started, or has expired"));
    } else if (found.get().phase() == Phase.RUNNING || found.get().phase() == Phase.COMPENSATING) {
      repeat(count, null);
    } else {
      result.complete(found.get());
    }
  }

  private void onFailure(Throwable failure, int count) {
    if (failure instanceof MeshFailure mesh && TEMPORARY.contains(mesh.code().httpStatus())) {
      repeat(count, mesh);
    } else {
      result.completeExceptionally(failure);
    }
  }

  private void repeat(int count, @Nullable MeshFailure cause) {
    Duration left = remaining();
    if (left.compareTo(Duration.ZERO) <= 0) {
      String message = "The instance of " + calls.workflow + " has not finished within " + timeout;
      result.completeExceptionally(new TimeoutException(message).initCause(cause));
      return;
    }
    Duration pause =
        PAUSES
            .after(count)
            .plus(
                Optional.ofNullable(cause).flatMap(MeshFailure::retryAfter).orElse(Duration.ZERO));
    calls.transport.timers.schedule(
        Collections.min(List.of(pause, left)), () -> query(count + 1, cause));
  }
}
