package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import io.actormesh.runtime.failure.FailureCode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/** The routes under {@code /mesh/v1/consumers}. */
final class ConsumerRoutes {

  /** A route with its method, its required role and the query parameters that it accepts. */
  private enum Route {
    LIST("GET", AdminRole.READ, ""),
    // Keys and error messages are application data, so the read role does not see them.
    DETAILS("GET", AdminRole.OPERATE, "after limit"),
    RETRY("POST", AdminRole.OPERATE, "key all sequenceNumber"),
    SKIP("POST", AdminRole.WRITE, "key sequenceNumber"),
    PAUSE("POST", AdminRole.OPERATE, ""),
    RESUME("POST", AdminRole.OPERATE, ""),
    REDELIVER("POST", AdminRole.WRITE, "key sequenceNumber"),
    REEVALUATE("POST", AdminRole.WRITE, "key"),
    RETIRE("POST", AdminRole.WRITE, "");

    private final String method;
    private final AdminRole role;
    private final String parameters;

    Route(String method, AdminRole role, String parameters) {
      this.method = method;
      this.role = role;
      this.parameters = parameters;
    }

    String path() {
      return "/mesh/v1/consumers"
          + switch (this) {
            case LIST -> "";
            case DETAILS -> "/{name}";
            default -> "/{name}/" + name().toLowerCase(Locale.ROOT);
          };
    }

    List<String> parameters() {
      return parameters.isEmpty() ? List.of() : List.of(parameters.split(" "));
    }
  }

  private final ConsumerAdmin consumers;
  private final InstantSource clock;
  private final Executor executor;

  ConsumerRoutes(ConsumerAdmin consumers, InstantSource clock, Executor executor) {
    this.consumers = consumers;
    this.clock = clock;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return Stream.of(Route.values())
        .map(
            route ->
                AdminRoute.of(
                    route.method,
                    route.path(),
                    route.role,
                    (request, name) -> handle(route, request, name)))
        .toList();
  }

  private CompletionStage<HttpResponse> handle(Route route, HttpRequest request, String name) {
    String path = request.getUri().path();
    return CompletableFuture.completedStage(request)
        .thenApply(unused -> QueryParameters.of(request, route.parameters()))
        .thenCompose(
            query ->
                (reportsCounts(route) ? consumers.list() : consumers.listWithoutCounts())
                    .thenComposeAsync(all -> perform(route, name, query, all, path), executor))
        .exceptionally(failure -> JsonResponses.stateProblem(failure, path));
  }

  private static boolean reportsCounts(Route route) {
    return route == Route.LIST || route == Route.DETAILS || route == Route.RETIRE;
  }

  private CompletionStage<HttpResponse> perform(
      Route route, String name, Query query, Listing listing, String path) {
    Instant now = clock.instant();
    if (route == Route.LIST) {
      return CompletableFuture.completedStage(ok(ConsumerJson.list(listing, now)));
    }

    Registered consumer =
        listing.consumers().stream()
            .filter(each -> each.status().name().equals(name))
            .findFirst()
            .orElse(null);
    if (consumer == null) {
      List<String> known = listing.consumers().stream().map(each -> each.status().name()).toList();
      return CompletableFuture.completedStage(unknown("consumer", name, known, listing, path));
    }
    return switch (route) {
      case RETRY -> retry(consumer, query, path);
      case SKIP -> skip(consumer, query, path);
      case RETIRE -> retire(consumer, path);
      case PAUSE, RESUME, REDELIVER, REEVALUATE ->
          consumers
              .change(
                  consumer,
                  ConsumerChange.valueOf(route.name()),
                  query.getOrElse("key", ""),
                  route == Route.REDELIVER ? QueryParameters.number(query, "sequenceNumber") : 0)
              .thenApply(count -> ok(Map.of("affected", count)));
      case LIST, DETAILS ->
          consumers
              .parked(consumer, query.getOrElse("after", ""), QueryParameters.limit(query))
              .thenApplyAsync(page -> ok(ConsumerJson.details(consumer, page, now)), executor);
    };
  }

  private CompletionStage<HttpResponse> retry(Registered consumer, Query query, String path) {
    String key = query.getOrElse("key", "");
    // An empty variable in a script must not select all keys.
    if (!query.getOrElse("all", "").equals(key.isEmpty() ? "true" : "")) {
      throw new IllegalArgumentException("Specify either key=<key> or all=true");
    }
    long number = QueryParameters.number(query, "sequenceNumber", 0);
    if (number != 0 && key.isEmpty()) {
      throw new IllegalArgumentException("sequenceNumber requires key=<key> instead of all=true");
    }
    return consumers
        .retry(consumer, key, number)
        .thenApply(
            count ->
                count == 0 && number != 0
                    ? conflict(notFailing("retried", key, number), path)
                    : ok(Map.of("retriedKeys", count)));
  }

  private static String notFailing(String verb, String key, long number) {
    return ("Nothing was " + verb + ", because key '" + key + "' is not failing at event " + number)
        + ". The event may already have been delivered or skipped.";
  }

  private CompletionStage<HttpResponse> skip(Registered consumer, Query query, String path) {
    String key = query.getOrElse("key", "");
    boolean all = query.getOrElse("sequenceNumber", "").equals("all");
    long number = all ? Long.MAX_VALUE : QueryParameters.number(query, "sequenceNumber");
    String notFailing =
        all
            ? "Nothing was skipped, because key '" + key + "' has no pending events."
            : notFailing("skipped", key, number);
    return consumers
        .skip(consumer, key, number)
        .thenApply(
            skipped ->
                skipped
                    ? ok(Map.of("key", key, "sequenceNumber", all ? "all" : number))
                    : conflict(notFailing, path));
  }

  private CompletionStage<HttpResponse> retire(Registered consumer, String path) {
    ConsumerStatus status = consumer.status();
    if (!status.runningOn().isEmpty()) {
      String detail =
          "Consumer "
              + status.name()
              + " is still running on "
              + String.join(", ", status.runningOn())
              + (status.instances() == null
                  ? ". Deploy a release without it, and then retire it."
                  : ". It runs the steps of a workflow. To end an instance, run 'meshctl workflows cancel "
                      + status.service()
                      + " <id>'. To remove the workflow, let its instances finish, deploy a release without it, and then retire the consumer.");
      return CompletableFuture.completedStage(conflict(detail, path));
    }
    return consumers
        .retire(consumer)
        .thenApply(
            done ->
                ok(
                    Map.of(
                        "discardedEvents",
                        status.pendingEvents(),
                        "lowerBounds",
                        status.lowerBounds())));
  }

  /** Returns the response for a name that is not among the known consumers or workflows. */
  static HttpResponse unknown(
      String noun, String name, List<String> known, Listing listing, String path) {
    if (!listing.missing().isEmpty()) {
      String detail = "Failed to look up " + noun + " '" + name + "': " + listing.missing() + ".";
      return JsonResponses.problem(FailureCode.STATE_UNAVAILABLE, 503, detail, path);
    }
    String detail =
        ("Unknown " + noun + " '" + name + "'" + NameSuggestion.hint(name, known))
            + ("; /mesh/v1/" + noun + "s lists the registered " + noun + "s.");
    return JsonResponses.problem(FailureCode.NOT_FOUND, 404, detail, path);
  }

  private static HttpResponse conflict(String detail, String path) {
    return JsonResponses.problem(FailureCode.BAD_REQUEST, 409, detail, path);
  }

  private static HttpResponse ok(Object body) {
    return JsonResponses.json(200, body);
  }
}
