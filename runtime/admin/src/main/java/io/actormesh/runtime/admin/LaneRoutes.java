package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import io.actormesh.runtime.events.admin.LaneRequest;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/**
 * The routes for lanes and for failed instances. A lane's name is a query parameter, because it can
 * contain slashes and dots.
 */
record LaneRoutes(ConsumerAdmin consumers, InstantSource clock, Executor executor) {

  /** A route with its required role and the query parameters that it accepts. */
  private enum Route {
    // The names of lanes and errors are application data, so the read role does not see them.
    LIST("GET", "lanes/{name}", AdminRole.OPERATE, "lane after limit"),
    LIMIT(
        "POST",
        "lanes/{name}/limit",
        AdminRole.WRITE,
        "lane revision concurrency permits periodMs burst"),
    RESET("POST", "lanes/{name}/reset", AdminRole.WRITE, "lane revision"),
    PAUSE("POST", "lanes/{name}/pause", AdminRole.OPERATE, "lane"),
    RESUME("POST", "lanes/{name}/resume", AdminRole.OPERATE, "lane"),
    FAILED("GET", "workflows/{name}/failed", AdminRole.OPERATE, "lane after limit"),
    RETRY("POST", "workflows/{name}/failed/retry", AdminRole.WRITE, "lane all revision");

    private final String method;
    private final String path;
    private final AdminRole role;
    private final String parameters;

    Route(String method, String path, AdminRole role, String parameters) {
      this.method = method;
      this.path = "/mesh/v1/" + path;
      this.role = role;
      this.parameters = parameters;
    }
  }

  List<AdminRoute> routes() {
    return Stream.of(Route.values())
        .map(
            it ->
                AdminRoute.of(
                    it.method, it.path, it.role, (request, name) -> handle(it, request, name)))
        .toList();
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

  private static LaneRequest parse(Route route, Query query) {
    // An empty variable in a script must not select all lanes.
    String lane = query.get("lane").map(LaneNames::require).orElse("");
    String after = query.getOrElse("after", "");
    String revision = query.getOrElse("revision", "");
    if (query.get("revision").isPresent() && !revision.matches("[\\w.-]{1,100}")) {
      throw new IllegalArgumentException(
          "The revision is invalid (expected: the value of 'revision' in the lane or in the list of failed instances)");
    }
    if (route == Route.RETRY && !query.getOrElse("all", "").equals(lane.isEmpty() ? "true" : "")) {
      throw new IllegalArgumentException("Specify either lane=<lane> or all=true");
    }
    return switch (route) {
      case LIST ->
          LaneRequest.page(
              lane.isEmpty() ? Action.LIST : Action.STATUS,
              lane,
              after,
              QueryParameters.limit(query));
      case LIMIT -> LaneRequest.limit(lane, limits(query)).ifRevision(revision);
      case RESET -> LaneRequest.limit(lane, null).ifRevision(revision);
      case PAUSE -> LaneRequest.of(Action.PAUSE, lane);
      case RESUME -> LaneRequest.of(Action.RESUME, lane);
      case FAILED ->
          LaneRequest.page(Action.LIST_FAILED, lane, after, QueryParameters.limit(query));
      case RETRY -> LaneRequest.of(Action.RETRY_FAILED, lane).ifRevision(revision);
    };
  }

  private static LaneLimits limits(Query query) {
    long concurrency = Math.min(Integer.MAX_VALUE, QueryParameters.number(query, "concurrency"));
    LaneLimits limits = LaneLimits.concurrency((int) concurrency);
    if (Stream.of("permits", "periodMs", "burst").allMatch(it -> query.get(it).isEmpty())) {
      return limits;
    }
    Duration period = Duration.ofMillis(QueryParameters.number(query, "periodMs", 1000));
    if (period.toDays() > 366) {
      throw new IllegalArgumentException(
          "periodMs: " + period.toMillis() + " (expected: at most 1 year)");
    }
    return limits.withRate(
        new Rate(
            QueryParameters.number(query, "permits"),
            period,
            QueryParameters.number(query, "burst", 1)));
  }

  private CompletionStage<HttpResponse> perform(
      Route route, String name, LaneRequest request, Listing listing, String path) {
    boolean onlyWorkflows = route == Route.FAILED || route == Route.RETRY;
    Map<String, Registered> known = new LinkedHashMap<>();
    listing.workflows().forEach(each -> known.put(each.status().service(), each));
    if (!onlyWorkflows) {
      // If the names collide, the consumer wins, and '<name>.workflow-steps' selects the workflow.
      listing.consumers().forEach(each -> known.put(each.status().name(), each));
    }
    Registered owner = known.get(name);
    if (owner == null) {
      List<String> names = List.copyOf(known.keySet());
      String detail =
          ("Unknown workflow or consumer '" + name + "'" + NameSuggestion.hint(name, names))
              + "; /mesh/v1/workflows and /mesh/v1/consumers list the registered names.";
      return CompletableFuture.completedStage(
          onlyWorkflows || !listing.missing().isEmpty()
              ? ConsumerRoutes.unknown(
                  onlyWorkflows ? "workflow" : "the lanes of", name, names, listing, path)
              : JsonResponses.problem(FailureCode.NOT_FOUND, 404, detail, path));
    }
    return consumers
        .lanes(owner, request)
        .thenApplyAsync(reply -> respond(route, reply, path), executor);
  }

  private HttpResponse respond(Route route, Reply reply, String path) {
    LaneJson json = new LaneJson(reply, clock.instant());
    return reply.conflict()
        ? JsonResponses.problem(FailureCode.BAD_REQUEST, 409, json.conflict(), path)
        : JsonResponses.json(
            200,
            switch (route) {
              case LIST -> json.lanes();
              case LIMIT, RESET, PAUSE, RESUME -> json.lane(reply.lanes().get(0));
              case FAILED -> json.failed();
              case RETRY -> Map.of("count", reply.count());
            });
  }
}
