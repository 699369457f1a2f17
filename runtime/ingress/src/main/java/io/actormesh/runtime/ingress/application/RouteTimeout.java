package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * The time limit for a route to start its response. It expires at the earlier of the client's
 * deadline and the request timeout. The request timeout restarts whenever the route reads a chunk
 * of the body, so that it does not limit the size of uploads. Thread-safe.
 */
final class RouteTimeout {

  /** The substitute for an infinite timeout, which Pekko's scheduler does not accept. */
  static final Duration INFINITE = Duration.ofDays(30);

  private final RouteEnvironment environment;
  private final long startedNanos;
  private final @Nullable Duration clientDeadline;
  private final Runnable onExpired;
  private volatile Duration timeout;
  private volatile long restartedNanos;
  private volatile boolean deadlineLifted;
  private volatile @Nullable Supplier<HttpResponse> customResponse;
  private @Nullable Cancellable timer;
  private boolean ended;

  /**
   * Creates a timeout that is not scheduled yet.
   *
   * @param clientDeadline the client's deadline relative to {@code startedNanos}, or null
   */
  RouteTimeout(
      RouteEnvironment environment,
      long startedNanos,
      @Nullable Duration clientDeadline,
      Runnable onExpired) {
    this.environment = environment;
    this.startedNanos = startedNanos;
    this.restartedNanos = startedNanos;
    this.clientDeadline = clientDeadline;
    this.onExpired = onExpired;
    this.timeout = environment.settings().requests().timeout();
  }

  /** Returns the deadline for the calls that the route makes now. */
  long deadlineNanos() {
    return deadlineLifted ? environment.ticker().nowNanos() + INFINITE.toNanos() : expiryNanos();
  }

  /**
   * Lets calls outlive the timeout, because the stream of a response may continue to make calls.
   */
  void liftDeadline() {
    deadlineLifted = true;
  }

  private long expiryNanos() {
    Duration client = earlierClientDeadline();
    return client == null ? restartedNanos + timeout.toNanos() : startedNanos + client.toNanos();
  }

  /** Returns the client's deadline if it expires before the request timeout, or null otherwise. */
  private @Nullable Duration earlierClientDeadline() {
    long timeoutAfterStart = restartedNanos - startedNanos + timeout.toNanos();
    return clientDeadline != null && clientDeadline.toNanos() <= timeoutAfterStart
        ? clientDeadline
        : null;
  }

  void restart() {
    restartedNanos = environment.ticker().nowNanos();
  }

  Duration timeout() {
    return timeout;
  }

  void setTimeout(Duration newTimeout) {
    timeout = newTimeout.compareTo(INFINITE) < 0 ? newTimeout : INFINITE;
    schedule();
  }

  void setCustomResponse(Supplier<HttpResponse> response) {
    customResponse = response;
  }

  /** Returns the response that the route has set for a timeout, or null if it has set none. */
  @Nullable HttpResponse customResponse() {
    Supplier<HttpResponse> response = customResponse;
    return response == null ? null : response.get();
  }

  ProblemDetails problem() {
    Duration client = earlierClientDeadline();
    long millis = (client == null ? timeout : client).toMillis();
    return ProblemDetails.of(
            FailureCode.DEADLINE, "The route did not respond within " + millis + " ms.")
        .withLimit(client == null ? "ingress.request-timeout" : "deadline", millis)
        .withFix(
            "Make the route respond sooner, or raise "
                + (client == null
                    ? "actormesh.ingress.request-timeout."
                    : "the request's Mesh-Deadline."));
  }

  /** Schedules the timer on the default dispatcher, because the routes may block their threads. */
  synchronized void schedule() {
    if (ended) {
      return;
    }
    if (timer != null) {
      timer.cancel();
    }
    Duration delay = Duration.ofNanos(Math.max(1, remainingNanos()));
    ActorSystem<?> system = environment.system();
    timer = system.scheduler().scheduleOnce(delay, this::onTimer, system.executionContext());
  }

  private void onTimer() {
    if (remainingNanos() > 0) {
      schedule();
    } else {
      onExpired.run();
    }
  }

  private long remainingNanos() {
    return expiryNanos() - environment.ticker().nowNanos();
  }

  synchronized void cancel() {
    ended = true;
    if (timer != null) {
      timer.cancel();
    }
  }
}
