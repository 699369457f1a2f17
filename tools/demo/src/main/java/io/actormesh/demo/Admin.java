package io.actormesh.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A client for the admin API of the demo's nodes. */
final class Admin {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_ATTEMPTS = 5;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();

  /** Returns whether a node's readiness probe succeeds. */
  boolean isReady(Node node) {
    return fetch(HttpRequest.newBuilder(node.admin().resolve("/health/ready"))).isPresent();
  }

  /** Returns whether a node is ready and warns that it has no majority. */
  boolean isReadyWithoutMajority(Node node) {
    return get(node.admin().resolve("/health/ready"))
        .filter(page -> page.path("warnings").findValuesAsText("check").contains("majority"))
        .isPresent();
  }

  /**
   * Returns whether the given node reports the expected number of nodes, all of them reachable and
   * with every service ready.
   */
  boolean sees(Node node, int nodes) {
    return get(node.admin().resolve("/mesh/v1/nodes?scope=local"))
            .filter(page -> allReachable(page.path("nodes"), nodes))
            .isPresent()
        && get(node.admin().resolve("/mesh/v1/services"))
            .filter(page -> allReady(page.path("services"), nodes))
            .isPresent();
  }

  /**
   * Returns the name of the node that hosts the entity with the given key, or an empty string if
   * the node is unknown.
   */
  String hostOf(Node node, String service, String key) {
    return get(node.admin().resolve("/mesh/v1/services/" + service + "/keys?key=" + key))
        .map(page -> page.path("key").path("endpoint").asText().replaceFirst("/.*", ""))
        .orElse("");
  }

  /** Returns whether all consumers and views have processed all events. */
  boolean hasNoPendingEvents(Node node) {
    return get(node.admin().resolve("/mesh/v1/consumers"))
        .filter(
            page ->
                page.findValues("pendingEvents").stream().allMatch(count -> count.asLong() == 0))
        .isPresent();
  }

  /** Returns the number of open streams of a service on each node. */
  Map<String, Long> openStreams(Node node, String service) {
    Map<String, Long> open = new HashMap<>();
    get(node.admin().resolve("/mesh/v1/services/" + service))
        .ifPresent(
            page ->
                page.path("endpoints")
                    .forEach(
                        endpoint ->
                            open.merge(
                                endpoint.path("node").asText(),
                                endpoint.path("hosted").path("streamsOpen").asLong(),
                                Long::sum)));
    return open;
  }

  /** Returns the number of calls to a service that each node has received from all callers. */
  Map<String, Long> calls(Node node, String service) {
    Map<String, Long> calls = new HashMap<>();
    URI page = node.admin().resolve("/mesh/v1/services/" + service);
    getComplete(page)
        .ifPresent(
            completePage ->
                completePage
                    .path("endpoints")
                    .forEach(
                        endpoint ->
                            calls.merge(
                                endpoint.path("node").asText(),
                                endpoint.path("calls").path("calls").asLong(),
                                Long::sum)));
    return calls;
  }

  /**
   * Fetches an admin API response that contains the metrics of all nodes. Retries if a node was too
   * busy to contribute its metrics.
   */
  private Optional<JsonNode> getComplete(URI address) {
    return Stream.generate(() -> get(address))
        .limit(MAX_ATTEMPTS)
        .flatMap(Optional::stream)
        .filter(page -> page.path("missing").isEmpty())
        .findFirst();
  }

  /** Returns all status updates of a completed order, or an empty list if they cannot be read. */
  List<Status> statuses(URI address) {
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .timeout(TIMEOUT)
            .header("Accept", "application/x-ndjson")
            .build();
    try {
      return http.send(request, BodyHandlers.ofString())
          .body()
          .lines()
          .filter(line -> !line.isEmpty())
          .map(Status::of)
          .toList();
    } catch (IOException unavailable) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /**
   * Sends a request to a node's admin API. Returns the response body regardless of the status code,
   * or an empty string if the request fails.
   */
  String send(Node node, String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(node.admin().resolve(path))
            .timeout(TIMEOUT)
            .header("X-Author", "demo")
            .method(method, BodyPublishers.ofString(body))
            .build();
    try {
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException unavailable) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  /**
   * Returns the ledger of the warehouse on the given node. The {@code X-Warehouse} header routes
   * the call to that warehouse; without the header, any warehouse could receive the call.
   */
  Optional<Ledger> ledger(Node node) {
    return get(HttpRequest.newBuilder(node.http().resolve("/ledger"))
            .header("X-Warehouse", node.warehouse()))
        .map(Ledger::of);
  }

  /** Returns the JSON response from the given address if its status is 200. */
  Optional<JsonNode> get(URI address) {
    return get(HttpRequest.newBuilder(address));
  }

  private Optional<JsonNode> get(HttpRequest.Builder request) {
    return fetch(request).map(Status::json);
  }

  /** Returns the body of the response if its status is 200. */
  private Optional<String> fetch(HttpRequest.Builder request) {
    try {
      HttpResponse<String> response =
          http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
      return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
    } catch (IOException unavailable) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static boolean allReachable(JsonNode listed, int nodes) {
    int reachable = 0;
    for (JsonNode node : listed) {
      reachable += node.path("reachable").asBoolean() ? 1 : 0;
    }
    return listed.size() == nodes && reachable == nodes;
  }

  private static boolean allReady(JsonNode services, int nodes) {
    int ready = 0;
    for (JsonNode service : services) {
      ready += service.path("ready").asInt() == nodes ? 1 : 0;
    }
    return services.size() == ShopRequest.SERVICES && ready == ShopRequest.SERVICES;
  }
}
