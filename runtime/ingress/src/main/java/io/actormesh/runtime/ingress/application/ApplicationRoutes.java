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

import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.stream.HttpThreads;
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

  /**
   * One request to the routes.
   *
   * @param unmatched the error to report if the routes do not know the path, or null to respond
   *     with Pekko's 404
   */
  private record Attempt(RouteExecution execution, @Nullable InvalidRequestException unmatched) {}

  private static final AttributeKey<Attempt> ATTEMPT =
      AttributeKey.create("route-attempt", Attempt.class);

  /** Handles no rejection, but removes the rejections that later directives have canceled. */
  private static final RejectionHandler APPLY_CANCELLATIONS = RejectionHandler.newBuilder().build();

  private final RouteRunner runner;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;

  /**
   * Combines the routes, which are tried in order.
   *
   * @param routes at least one route
   */
  public ApplicationRoutes(IngressContext context, List<Route> routes, int maxInFlight) {
    ActorSystem<?> system = context.system();
    this.runner = new RouteRunner(context, HttpThreads.ROUTES.executor(system), maxInFlight, false);
    Route combined = routes.stream().reduce(Route::orElse).orElseThrow();
    Route all =
        system.settings().config().getBoolean(TRANSPARENT_HEAD)
            ? withHeadAsGet(combined)
            : combined;
    this.handler = attribute(ATTEMPT, attempt -> root(all, attempt)).handler(system);
  }

  /**
   * Returns the route for a request that no other route matches.
   *
   * @param unmatched the error to report if the routes do not know the path, or null to respond
   *     with Pekko's 404
   */
  public AttachedRoute route(@Nullable InvalidRequestException unmatched) {
    return new AttachedRoute() {
      @Override
      public String label() {
        return IngressObserver.APPLICATION;
      }

      @Override
      public CompletionStage<HttpResponse> handle(AttachedRequest attached) {
        return runner.run(
            attached,
            () -> {},
            execution -> {
              // The root route delivers the response. Callbacks on the returned stage would run on
              // the JDK's common pool.
              var unused =
                  handler.apply(
                      execution.http().addAttribute(ATTEMPT, new Attempt(execution, unmatched)));
            });
      }
    };
  }

  /**
   * Wraps the routes for one request. Every asynchronous directive continues on the request's
   * executor, which restores the call context.
   */
  private static Route root(Route routes, Attempt attempt) {
    RouteExecution execution = attempt.execution();
    Route observed =
        mapRejections(
            rejections -> {
              execution.onRejected(rejections, attempt.unmatched());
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
