package io.actormesh.runtime.ingress.application;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.NestedCalls;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.UploadClock;
import io.actormesh.runtime.call.UploadTimeout;
import io.actormesh.runtime.client.RequestScope;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Runs the application's code for requests, on threads that it may block. Thread-safe. */
final class RouteRunner {

  /** The code that passes a response or a failure to the execution. */
  interface Code {
    void run(RouteExecution execution) throws Exception;
  }

  private final IngressContext context;
  private final RouteEnvironment environment;
  private final ApplicationExchange.Shared shared;

  /**
   * Limits the requests that wait for a thread. A request that times out releases its concurrency
   * permit but stays in the executor's queue, which would grow without bound while all threads are
   * blocked.
   */
  private final Limiter queued;

  /**
   * Creates a runner.
   *
   * @param plain whether it runs plain handlers instead of Pekko HTTP routes
   */
  RouteRunner(IngressContext context, Executor threads, int maxWaiting, boolean plain) {
    var settings = context.settings();
    var ticker = context.wiring().ticker();
    this.context = context;
    this.environment =
        new RouteEnvironment(
            context.system(),
            plain,
            threads,
            settings,
            ticker,
            new RouteResponses(context.system(), settings, context.streams, ticker),
            new RouteFailures(settings, plain));
    this.shared =
        new ApplicationExchange.Shared(
            settings, ticker, context.bodies, context.streams, context.completion);
    this.queued = new ConcurrencyLimiter("ingress.max-in-flight", new FixedLimit(maxWaiting));
  }

  /**
   * Passes a request to the code. The returned stage never fails.
   *
   * @param onEnd runs when the response has ended, or before this method throws
   * @throws InvalidRequestException if memory is short, or too many requests wait for a thread
   */
  CompletionStage<HttpResponse> run(AttachedRequest attached, Runnable onEnd, Code code) {
    BoundCallGuard guard = BoundCallGuard.of(context, attached.exchange);
    ApplicationExchange request =
        new ApplicationExchange(attached.exchange, shared, scopes(attached, guard), guard);
    request.onEnd(onEnd);
    RouteExecution execution = new RouteExecution(environment, request, attached.timeout());
    try {
      request.reserveBodyMemory();
      enqueue();
    } catch (InvalidRequestException rejected) {
      request.end();
      throw rejected;
    }
    execution.startTimeout();
    execution.executor().execute(() -> start(execution, code));
    return execution.response();
  }

  private void enqueue() {
    if (queued.tryAcquire(Work.ONE, 0) instanceof Refused rejected) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.INGRESS_LIMIT,
                  "The limit of "
                      + rejected.value()
                      + " requests that wait for a thread of the application's routes has been"
                      + " reached.")
              .withLimit(rejected.limit(), rejected.value()));
    }
  }

  private void start(RouteExecution execution, Code code) {
    queued.release(Work.ONE, Outcome.UNUSED, 0, 0);
    // Code that blocks beyond its timeout still retains the body.
    Runnable releaseBody = execution.request().holdBodyMemory();
    try {
      if (execution.tryStart()) {
        code.run(execution);
      }
    } catch (Exception failure) {
      execution.fail(failure);
    } finally {
      releaseBody.run();
    }
  }

  /** Returns a function that creates the request's scope for a given deadline. */
  private ApplicationExchange.Scopes scopes(
      AttachedRequest attached, @Nullable BoundCallGuard guard) {
    RequestExchange exchange = attached.exchange;
    Priority priority = attached.priority();
    var baggage = exchange.baggage(context.wiring().baggage().get());
    int flow = exchange.flow();
    String label = requireNonNull(exchange.route.label());
    // The body restarts the route's timeout, so a call that passes it on may outlast that timeout.
    UploadClock upload =
        attached.timeout() != null || exchange.request.entity().isStrict()
            ? null
            : new UploadClock(context.wiring().ticker(), UploadTimeout.UNLIMITED);
    return (deadlineNanos, awaited, timedOut) ->
        new RequestScope(
            new CallContext(
                "",
                "",
                context.caller,
                priority == null ? Priority.NORMAL : priority,
                deadlineNanos,
                1,
                exchange.trace,
                exchange.identity,
                baggage,
                exchange.inherited(),
                upload == null && guard == null ? null : new NestedCalls(null, upload, guard)),
            priority != null,
            flow,
            label,
            awaited,
            timedOut);
  }
}
