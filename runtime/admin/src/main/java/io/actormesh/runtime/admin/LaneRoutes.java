package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import io.actormesh.runtime.events.admin.LaneRequest;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.throttle.Rate;
import java.time.Duration;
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
record LaneRoutes(ConsumerAdmin consumers, Executor executor) {

  /** A route with its required role and the query parameters that it accepts. */
  private enum Route {
    // The names of lanes and errors are application data, so the read role does not see them.
    LIST("GET", "lanes/{name}", AdminRole.OPERATE, "lane after limit"),
    LIMIT("POST", "lanes/{name}/limit", AdminRole.WRITE, "lane concurrency permits periodMs burst"),
    RESET("POST", "lanes/{name}/reset", AdminRole.WRITE, "lane"),
    PAUSE("POST", "lanes/{name}/pause", AdminRole.OPERATE, "lane"),
    RESUME("POST", "lanes/{name}/resume", AdminRole.OPERATE, "lane"),
    FAILED("GET", "workflows/{name}/failed", AdminRole.OPERATE, "lane after limit"),
    RETRY("POST", "workflows/{name}/failed/retry", AdminRole.WRITE, "lane all");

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
    if (route == Route.RETRY && !query.getOrElse("all", "").equals(lane.isEmpty() ? "true" : "")) {
      throw new IllegalArgumentException("Specify either lane=<lane> or all=true");
    }
    return switch (route) {
      case LIST ->
          new LaneRequest(
              lane.isEmpty() ? Action.LIST : Action.STATUS,
              lane,
              null,
              after,
              QueryParameters.limit(query));
      case LIMIT -> LaneRequest.limit(lane, limits(query));
      case RESET -> LaneRequest.limit(lane, null);
      case PAUSE -> LaneRequest.of(Action.PAUSE, lane);
      case RESUME -> LaneRequest.of(Action.RESUME, lane);
      case FAILED ->
          new LaneRequest(Action.LIST_FAILED, lane, null, after, QueryParameters.limit(query));
      case RETRY -> LaneRequest.of(Action.RETRY_FAILED, lane);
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
      String noun = onlyWorkflows ? "workflow" : "consumer";
      return CompletableFuture.completedStage(
          ConsumerRoutes.unknown(noun, name, List.copyOf(known.keySet()), listing, path));
    }
    return consumers
        .lanes(owner, request)
        .thenApplyAsync(
            reply ->
                JsonResponses.json(
                    200,
                    switch (route) {
                      case LIST -> LaneJson.lanes(reply);
                      case LIMIT, RESET, PAUSE, RESUME -> LaneJson.lane(reply.lanes().get(0));
                      case FAILED -> LaneJson.failed(reply);
                      case RETRY -> Map.of("count", reply.count());
                    }),
            executor);
  }
}
