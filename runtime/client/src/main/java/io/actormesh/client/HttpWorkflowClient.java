package io.actormesh.client;

import static io.actormesh.client.RequestArguments.segment;
import static io.actormesh.client.WorkflowCalls.EMPTY;
import static java.util.Objects.requireNonNull;

import io.actormesh.client.WorkflowCalls.Count;
import io.actormesh.client.WorkflowCalls.CountCall;
import io.actormesh.client.WorkflowCalls.Empty;
import io.actormesh.client.WorkflowCalls.InstanceCall;
import io.actormesh.client.WorkflowCalls.PageCall;
import io.actormesh.client.WorkflowCalls.Route;
import io.actormesh.client.WorkflowCalls.SignalCall;
import io.actormesh.client.WorkflowCalls.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A client of a workflow's HTTP routes. Every method is safe to repeat, so a call that fails
 * temporarily is retried until its deadline. A failed call completes its future with a {@link
 * io.actormesh.runtime.failure.MeshFailure}. Immutable and thread-safe.
 *
 * @param <S> the type of the state
 */
public final class HttpWorkflowClient<S> {

  /** The outcomes of a signal. */
  public enum SignalOutcome {
    /** The signal is stored, or an equal one already was. */
    ACCEPTED,
    /** No instance has the ID. */
    NOT_STARTED,
    /** An earlier signal for the step has another value. */
    CONFLICT,
    /** The instance no longer waits for the signal. */
    TOO_LATE
  }

  /**
   * An instance whose last retry has failed.
   *
   * @param error the error of the last attempt
   */
  public record FailedInstance(
      String id, String lane, String step, int attempts, String error, Instant failedAt) {}

  /**
   * A page of failed instances, in the order of their failures.
   *
   * @param next the cursor of the next page, or empty on the last page
   */
  public record FailedPage(List<FailedInstance> instances, Optional<String> next) {}

  record Cancellation(String reason) {}

  private static final Map<Integer, SignalOutcome> SIGNAL_OUTCOMES =
      Map.of(
          204,
          SignalOutcome.ACCEPTED,
          404,
          SignalOutcome.NOT_STARTED,
          409,
          SignalOutcome.CONFLICT,
          410,
          SignalOutcome.TOO_LATE);

  private final WorkflowCalls calls;
  private final Class<S> stateType;

  HttpWorkflowClient(WorkflowCalls calls, Class<S> stateType) {
    this.calls = calls;
    this.stateType = stateType;
  }

  /**
   * Starts an instance, unless the ID already has one. The future fails with {@link
   * io.actormesh.runtime.failure.Rejected} if that instance has started with another state.
   */
  public CompletableFuture<HttpWorkflowStatus<S>> start(String id, S state) {
    return startAt(segment("id", id), state);
  }

  /**
   * Starts an instance in a lane. It is also rejected if the existing instance has another lane, or
   * the workflow has none.
   */
  public CompletableFuture<HttpWorkflowStatus<S>> start(String id, S state, String lane) {
    return startAt(segment("id", id) + "?lane=" + segment("lane", lane), state);
  }

  private CompletableFuture<HttpWorkflowStatus<S>> startAt(String path, S state) {
    var route = new Route("start", "PUT", InstanceCall.class, stateType, Map.of());
    return calls.send(route, path, requireNonNull(state, "state"), this::typed);
  }

  /**
   * Sends the signal of a step.
   *
   * @param type the type that the step awaits, which determines the JSON of the value
   */
  public <T> CompletableFuture<SignalOutcome> signal(
      String id, String name, Class<T> type, T value) {
    return calls.send(
        new Route("signal", "POST", SignalCall.class, type, SIGNAL_OUTCOMES),
        segment("id", id) + "/signals/" + segment("name", name),
        requireNonNull(value, "value"),
        SignalOutcome.class::cast);
  }

  /** Cancels an instance, and returns its status, or empty if no instance has the ID. */
  public CompletableFuture<Optional<HttpWorkflowStatus<S>>> cancel(String id, String reason) {
    return find(
        "cancel",
        "POST",
        segment("id", id) + "/cancel",
        new Cancellation(requireNonNull(reason, "reason")));
  }

  /**
   * Restarts the retry schedule of a failed instance, or starts the next retry of a waiting one.
   * Returns the status, or empty if no instance has the ID.
   */
  public CompletableFuture<Optional<HttpWorkflowStatus<S>>> retry(String id) {
    return find("retry", "POST", segment("id", id) + "/retry", EMPTY);
  }

  /** Returns the status, or empty if the instance has not been started or has expired. */
  public CompletableFuture<Optional<HttpWorkflowStatus<S>>> status(String id) {
    return find("status", "GET", segment("id", id), EMPTY);
  }

  /**
   * Queries the status, at intervals that grow to 1 second, until the instance has finished or
   * failed, also through outages. The future fails with {@link
   * java.util.concurrent.TimeoutException} after the timeout, and with {@link
   * java.util.NoSuchElementException} if no instance has the ID.
   */
  public CompletableFuture<HttpWorkflowStatus<S>> result(String id, Duration timeout) {
    return new StatusPoll<>(calls, timeout, deadline -> withDeadline(deadline).status(id)).start();
  }

  /** Returns a lane. It is cheap to create. */
  public HttpLane lane(String name) {
    return new HttpLane(calls, lanePath(name));
  }

  /**
   * Returns the first page of a lane's failed instances. The nodes must call {@code exposeLanes}.
   *
   * @param lane the lane, which is {@code default} for a workflow without lanes
   * @param limit the maximum number of instances, from 1 to 500
   */
  public CompletableFuture<FailedPage> failed(String lane, int limit) {
    return page(lanePath(lane) + "/failed?limit=" + limit);
  }

  /**
   * Returns the page that starts at the {@linkplain FailedPage#next cursor} of the previous one.
   */
  public CompletableFuture<FailedPage> failed(String lane, int limit, String cursor) {
    return page(lanePath(lane) + "/failed?limit=" + limit + "&cursor=" + segment("cursor", cursor));
  }

  /** Retries the failed instances of a lane in the background, and returns their number. */
  public CompletableFuture<Long> retryFailed(String lane) {
    var route = new Route("lane-retry-failed", "POST", CountCall.class, Empty.class, Map.of());
    return calls.send(
        route, lanePath(lane) + "/failed/retry", EMPTY, reply -> ((Count) reply).count());
  }

  /**
   * Returns a client whose calls have the given deadline for all attempts, instead of 10 seconds.
   */
  public HttpWorkflowClient<S> withDeadline(Duration deadline) {
    return new HttpWorkflowClient<>(
        calls.with(RequestArguments.deadline(deadline), calls.headers), stateType);
  }

  /**
   * Returns a client whose calls have the given header; see {@link HttpServiceClient#withHeader}.
   */
  public HttpWorkflowClient<S> withHeader(String name, String value) {
    return new HttpWorkflowClient<>(
        calls.with(calls.deadline, RequestHeaders.with(calls.headers, name, value)), stateType);
  }

  private static String lanePath(String lane) {
    return "-/lanes/" + segment("lane", lane);
  }

  private CompletableFuture<FailedPage> page(String path) {
    var route = new Route("lane-failed", "GET", PageCall.class, Empty.class, Map.of());
    return calls.send(route, path, EMPTY, FailedPage.class::cast);
  }

  private CompletableFuture<Optional<HttpWorkflowStatus<S>>> find(
      String operation, String method, String path, Object body) {
    var route =
        new Route(operation, method, InstanceCall.class, body.getClass(), Map.of(404, EMPTY));
    return calls.send(
        route,
        path,
        body,
        reply -> reply instanceof Empty ? Optional.empty() : Optional.of(typed(reply)));
  }

  private HttpWorkflowStatus<S> typed(Object reply) {
    var status = (HttpWorkflowStatus<?>) reply;
    S state = stateType.cast(((State) status.state()).value());
    return new HttpWorkflowStatus<>(
        status.id(),
        status.phase(),
        status.step(),
        status.reason(),
        state,
        status.lane(),
        status.attempts());
  }
}
