package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.events.admin.WorkflowRequest;
import io.actormesh.runtime.events.admin.WorkflowRequest.Action;
import io.actormesh.runtime.events.admin.WorkflowRequest.Reply;
import io.actormesh.runtime.failure.FailureCode;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/**
 * The routes under {@code /mesh/v1/workflows}. IDs are passed as query parameters, because they can
 * contain slashes and dots.
 */
final class WorkflowRoutes {

  private static final String PATH = "/mesh/v1/workflows";

  /** A route with its method, its required role and the query parameters that it accepts. */
  private enum Route {
    // IDs and errors require the role of a consumer's keys, and the state that of entities.
    INSTANCES("GET", "", AdminRole.OPERATE, "stuck after limit"),
    INSTANCE("GET", "/instance", AdminRole.WRITE, "id"),
    RETRY("POST", "/retry", AdminRole.WRITE, "id step failedAt"),
    CANCEL("POST", "/cancel", AdminRole.WRITE, "id step reason"),
    RESOLVE("POST", "/resolve", AdminRole.WRITE, "id step outcome reason");

    private final String method;
    private final String suffix;
    private final AdminRole role;
    private final String parameters;

    Route(String method, String suffix, AdminRole role, String parameters) {
      this.method = method;
      this.suffix = suffix;
      this.role = role;
      this.parameters = parameters;
    }
  }

  private final ConsumerAdmin consumers;
  private final InstantSource clock;
  private final Executor executor;

  WorkflowRoutes(ConsumerAdmin consumers, InstantSource clock, Executor executor) {
    this.clock = clock;
    this.consumers = consumers;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return Stream.concat(
            Stream.of(AdminRoute.of("GET", PATH, AdminRole.READ, (request, name) -> list(request))),
            Stream.of(Route.values())
                .map(
                    route ->
                        AdminRoute.of(
                            route.method,
                            PATH + "/{name}" + route.suffix,
                            route.role,
                            (request, name) -> handle(route, request, name))))
        .toList();
  }

  private CompletionStage<HttpResponse> list(HttpRequest request) {
    return CompletableFuture.completedStage(request)
        .thenApply(unused -> QueryParameters.of(request, List.of()))
        .thenCompose(query -> consumers.list())
        .thenApplyAsync(
            listing -> JsonResponses.json(200, WorkflowJson.list(listing, clock.instant())),
            executor)
        .exceptionally(failure -> JsonResponses.stateProblem(failure, PATH));
  }

  private CompletionStage<HttpResponse> handle(Route route, HttpRequest request, String name) {
    String path = request.getUri().path();
    return CompletableFuture.completedStage(request)
        .thenApply(
            unused ->
                parse(route, QueryParameters.of(request, List.of(route.parameters.split(" ")))))
        .thenCompose(
            parsed ->
                consumers
                    .listWithoutCounts()
                    .thenComposeAsync(all -> perform(route, name, parsed, all, path), executor))
        .exceptionally(failure -> JsonResponses.stateProblem(failure, path));
  }

  private static WorkflowRequest parse(Route route, Query query) {
    String id = query.getOrElse("id", "");
    String reason = query.getOrElse("reason", "");
    String step = query.getOrElse("step", "");
    // An empty variable in a script must not match every step.
    if (step.isEmpty() && (route == Route.RESOLVE || query.get("step").isPresent())) {
      throw new IllegalArgumentException("step: '' (expected: the name of the current step)");
    }
    return switch (route) {
      case INSTANCES ->
          WorkflowRequest.list(
              isFirst("stuck", query.getOrElse("stuck", "false"), "true", "false"),
              query.getOrElse("after", ""),
              QueryParameters.limit(query));
      case INSTANCE -> new WorkflowRequest(Action.SHOW, id, 1, "", "", null);
      case RETRY ->
          new WorkflowRequest(
              Action.RETRY,
              id,
              1,
              step,
              "",
              query.get("failedAt").map(WorkflowRoutes::failedAt).orElse(null));
      case CANCEL -> new WorkflowRequest(Action.CANCEL, id, 1, step, reason, null);
      case RESOLVE -> {
        boolean succeeded =
            isFirst("outcome", query.getOrElse("outcome", ""), "succeeded", "rejected");
        yield new WorkflowRequest(
            succeeded ? Action.RESOLVE_SUCCEEDED : Action.RESOLVE_REJECTED,
            id,
            1,
            step,
            reason,
            null);
      }
    };
  }

  private static Instant failedAt(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "failedAt: '"
              + text
              + "' (expected: the value of 'failedAt' in the list of failed instances)",
          e);
    }
  }

  /** Returns whether a parameter has the first of its two valid values. */
  private static boolean isFirst(String name, String value, String first, String second) {
    if (!value.equals(first) && !value.equals(second)) {
      throw new IllegalArgumentException(
          name + ": '" + value + "' (expected: " + first + " or " + second + ")");
    }
    return value.equals(first);
  }

  private CompletionStage<HttpResponse> perform(
      Route route, String name, WorkflowRequest request, Listing listing, String path) {
    Registered workflow =
        listing.workflows().stream()
            .filter(each -> each.status().service().equals(name))
            .findFirst()
            .orElse(null);
    if (workflow == null) {
      List<String> known =
          listing.workflows().stream().map(each -> each.status().service()).toList();
      return CompletableFuture.completedStage(
          ConsumerRoutes.unknown("workflow", name, known, listing, path));
    }
    return consumers
        .workflow(workflow, request)
        .thenApplyAsync(reply -> respond(route, workflow.status(), request, reply, path), executor);
  }

  private HttpResponse respond(
      Route route, ConsumerStatus workflow, WorkflowRequest request, Reply reply, String path) {
    if (route == Route.INSTANCES) {
      return JsonResponses.json(200, WorkflowJson.page(workflow, reply, clock.instant()));
    }
    if (!reply.refusal().isEmpty()) {
      return JsonResponses.problem(FailureCode.BAD_REQUEST, 409, reply.refusal() + ".", path);
    }
    if (reply.instances().isEmpty()) {
      String detail =
          "Workflow "
              + workflow.service()
              + " has no instance '"
              + request.id()
              + "'. It has not been started, or its retention has ended.";
      return JsonResponses.problem(FailureCode.NOT_FOUND, 404, detail, path);
    }
    WorkflowReport instance = reply.instances().get(0);
    return JsonResponses.json(
        200,
        route == Route.INSTANCE
            ? WorkflowJson.instance(workflow, instance, clock.instant())
            : WorkflowJson.position(instance));
  }
}
