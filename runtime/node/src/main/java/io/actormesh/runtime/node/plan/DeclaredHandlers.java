package io.actormesh.runtime.node.plan;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.HandlerDeclarations;
import io.actormesh.runtime.ingress.application.PlainHandler;
import io.actormesh.runtime.ingress.request.HandlerAdmission;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import io.actormesh.runtime.node.RouteHandler;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StagedHandler;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The plain handlers of an application. Only a node that has any loads this class. */
public record DeclaredHandlers(List<Entry> entries) {

  record Entry(HandlerRoute route, RouteHandler handler) {}

  DeclaredHandlers with(String route, RouteHandler handler) {
    Entry added =
        new Entry(
            HandlerDeclarations.parse(requireNonNull(route, "route")),
            requireNonNull(handler, "handler"));
    return new DeclaredHandlers(Stream.concat(entries.stream(), Stream.of(added)).toList());
  }

  List<String> labels() {
    return entries.stream().map(entry -> entry.route().label()).toList();
  }

  List<GuardedRoute> guarded() {
    return entries.stream().map(entry -> entry.route().guarded()).toList();
  }

  /** Checks the routes, and the rules of the policy that limits them. */
  public void check(
      List<ExposedService<?>> exposed, ConfiguredPolicies policies, Findings findings) {
    HandlerDeclarations.checkConflicts(entries.stream().map(Entry::route).toList(), exposed);
    policies.exposes(HandlerAdmission.POLICY, Map.of(), labels());
    policies.register(HandlerAdmission.POLICY, List.of(), field -> false, findings);
  }

  /** Returns the handlers for the ingress, which bind the clients to each request. */
  public List<PlainHandler> bind(ServiceClients clients) {
    return entries.stream().map(entry -> bind(entry, clients)).toList();
  }

  private static PlainHandler bind(Entry entry, ServiceClients clients) {
    RouteHandler.Async async =
        entry.handler() instanceof StagedHandler staged
            ? staged.async()
            : (request, bound) ->
                CompletableFuture.completedFuture(entry.handler().handle(request, bound));
    return new PlainHandler(
        entry.route(),
        (request, origin) ->
            requireNonNull(
                async.handle(request, clients.forRequest(origin)),
                "The handler returned null (expected: a CompletionStage)"));
  }
}
