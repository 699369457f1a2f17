package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.GuardedRequest;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.HandlerAdmission;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Admits requests to the application's plain handlers, and runs them. Thread-safe. */
public final class PlainHandlers {

  /** The maximum number of threads. A handler that reads a slow upload holds one. */
  public static final int MAX_THREADS = 1_000;

  private final IngressContext context;
  private final RouteRunner runner;
  private final ForwardedRequests forwarded;

  public PlainHandlers(
      IngressContext context, Executor threads, int maxInFlight, ForwardedRequests forwarded) {
    this.context = context;
    this.runner = new RouteRunner(context, threads, maxInFlight, true);
    this.forwarded = forwarded;
  }

  /** Returns the route for a request that matches a handler. */
  public AttachedRoute route(HandlerTable.Match match) {
    HandlerRoute.requireContained(match.parameters());
    HandlerRoute route = match.handler().route();
    return new AttachedRoute() {
      @Override
      public String label() {
        return route.label();
      }

      @Override
      public String template() {
        return route.template().text();
      }

      @Override
      public boolean namesOperation() {
        return true;
      }

      @Override
      public RouteAccess access(AccessRules rules, HttpRequest request) {
        return rules.of(GuardedRequest.of(request, route.guarded()));
      }

      @Override
      public Map<String, String> describe(RequestExchange exchange) {
        return Map.of("action", "run a plain handler");
      }

      @Override
      public CompletionStage<HttpResponse> handle(AttachedRequest attached) {
        return runner.run(
            attached,
            HandlerAdmission.admit(context, attached),
            execution -> run(match, execution));
      }
    };
  }

  private void run(HandlerTable.Match match, RouteExecution execution) throws Exception {
    var request = new HandlerRequest(execution, match.parameters(), context, forwarded);
    CompletionStage<HttpResponse> stage =
        match.handler().code().handle(request, execution.origin());
    var unused =
        stage.whenComplete(
            (response, failure) -> {
              if (response == null) {
                execution.fail(
                    failure != null
                        ? failure
                        : new NullPointerException(
                            "The handler returned null (expected: an HttpResponse)"));
                return;
              }
              // A streamed response may be computed from the rest of the body.
              if (response.entity().isStrict()) {
                request.stopReading();
              }
              execution.respond(response);
            });
  }
}
