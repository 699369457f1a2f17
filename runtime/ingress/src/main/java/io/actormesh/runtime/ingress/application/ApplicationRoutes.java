package io.actormesh.runtime.ingress.application;

import static org.apache.pekko.http.javadsl.server.Directives.attribute;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.extractMethod;
import static org.apache.pekko.http.javadsl.server.Directives.handleExceptions;
import static org.apache.pekko.http.javadsl.server.Directives.handleRejections;
import static org.apache.pekko.http.javadsl.server.Directives.mapRejections;
import static org.apache.pekko.http.javadsl.server.Directives.mapRequest;
import static org.apache.pekko.http.javadsl.server.Directives.mapResponse;
import static org.apache.pekko.http.javadsl.server.Directives.reject;
import static org.apache.pekko.http.javadsl.server.Directives.withExecutionContext;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.ContextModes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.stream.HttpThreads;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.ExceptionHandler;
import org.apache.pekko.http.javadsl.server.RejectionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.scaladsl.model.IllegalRequestException;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the application's Pekko HTTP routes. Thread-safe. */
public final class ApplicationRoutes {

  /** The only setting of Pekko's server that applies to the routes. */
  public static final String TRANSPARENT_HEAD = "pekko.http.server.transparent-head-requests";

  private static final AttributeKey<RouteExecution> EXECUTION =
      AttributeKey.create("route-execution", RouteExecution.class);

  /** Handles no rejection, but removes the rejections that later directives have canceled. */
  private static final RejectionHandler APPLY_CANCELLATIONS = RejectionHandler.newBuilder().build();

  private final RouteEnvironment environment;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;

  /**
   * Limits the requests that wait for a thread. A request that times out releases its concurrency
   * permit but stays in the dispatcher's queue, which would grow without bound while all threads
   * are blocked.
   */
  private final Limiter queued;

  /**
   * Combines the routes, which are tried in order.
   *
   * @param routes at least one route
   */
  public ApplicationRoutes(
      ActorSystem<?> system,
      List<Route> routes,
      IngressSettings settings,
      int maxInFlight,
      OpenStreams streams,
      Ticker ticker) {
    this.environment =
        new RouteEnvironment(
            system,
            ContextModes.of(system.settings().config()).nodeExplicit(),
            HttpThreads.ROUTES.executor(system),
            settings,
            ticker,
            new RouteResponses(system, settings, streams, ticker),
            new RouteFailures(settings));
    this.queued = new ConcurrencyLimiter("ingress.max-in-flight", new FixedLimit(maxInFlight));
    Route combined = routes.stream().reduce(Route::orElse).orElseThrow();
    Route all =
        system.settings().config().getBoolean(TRANSPARENT_HEAD)
            ? withHeadAsGet(combined)
            : combined;
    this.handler = attribute(EXECUTION, execution -> root(all, execution)).handler(system);
  }

  /**
   * Passes a request to the routes. The returned stage never fails.
   *
   * @param deadline the client's deadline relative to the arrival of the request, or null
   * @param methodNotAllowed the error to report if the routes do not know the path, or null to
   *     respond with Pekko's 404
   * @throws InvalidRequestException if too many requests are waiting for a thread
   */
  public CompletionStage<HttpResponse> handle(
      ApplicationExchange request,
      @Nullable Duration deadline,
      @Nullable InvalidRequestException methodNotAllowed) {
    RouteExecution execution = new RouteExecution(environment, request, deadline, methodNotAllowed);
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
    execution.startTimeout();
    execution.executor().execute(() -> run(execution));
    return execution.response();
  }

  private void run(RouteExecution execution) {
    queued.release(Work.ONE, Outcome.UNUSED, 0, 0);
    try {
      HttpRequest request = execution.start();
      if (request != null) {
        // The root route delivers the response. Callbacks on the returned stage would run on the
        // JDK's common pool.
        var unused = handler.apply(request.addAttribute(EXECUTION, execution));
      }
    } catch (Exception failure) {
      execution.fail(failure);
    }
  }

  /**
   * Wraps the routes for one request. Every asynchronous directive continues on the request's
   * executor, which restores the call context.
   */
  private static Route root(Route routes, RouteExecution execution) {
    Route observed =
        mapRejections(
            rejections -> {
              execution.onRejected(rejections);
              return rejections;
            },
            () -> handleRejections(APPLY_CANCELLATIONS, () -> routes));
    Route sealed = handleExceptions(exceptionHandler(execution), () -> observed).seal();
    return withExecutionContext(
        execution.executor(),
        () ->
            mapResponse(
                response -> {
                  execution.respond(response);
                  return response;
                },
                () -> sealed));
  }

  /** Handles every exception except those with which Pekko's directives report a client error. */
  private static ExceptionHandler exceptionHandler(RouteExecution execution) {
    return ExceptionHandler.newBuilder()
        .match(
            Throwable.class,
            failure -> !(failure instanceof IllegalRequestException),
            failure -> {
              execution.fail(failure);
              // The request already has its response, so this one is dropped.
              return complete(StatusCodes.INTERNAL_SERVER_ERROR);
            })
        .build();
  }

  /** Retries a HEAD request as GET if the routes reject it. The server omits the response body. */
  private static Route withHeadAsGet(Route routes) {
    return routes.orElse(
        extractMethod(
            method ->
                method.equals(HttpMethods.HEAD)
                    ? mapRequest(request -> request.withMethod(HttpMethods.GET), () -> routes)
                    : reject()));
  }
}
