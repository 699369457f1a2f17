package io.actormesh.it.checker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** An HTTP client that sends requests to the nodes in round-robin order. Thread-safe. */
final class Client {

  /** The pseudo error code of a request that received no response. */
  static final String NO_RESPONSE = "no response";

  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** A response. The error code is empty if the status is 2xx. */
  record Response(int status, String code, String body) {

    boolean ok() {
      return status / 100 == 2;
    }

    JsonNode json() throws IOException {
      return JSON.readTree(body);
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Deployment deployment;
  private final AtomicInteger requests = new AtomicInteger();
  private final Map<String, Integer> errors = new ConcurrentHashMap<>();

  Client(Deployment deployment) {
    this.deployment = deployment;
  }

  /** Sends a deposit once, with the write ID as its idempotency key. */
  Response deposit(String account, String write) throws InterruptedException {
    String body =
        "{\"id\":\"%s\",\"account\":\"%s\",\"write\":\"%s\"}".formatted(account, account, write);
    return send(
        node ->
            jsonRequest(node, "POST", "/accounts/deposit", body).header("Idempotency-Key", write));
  }

  /** Sends a request with a JSON body to the ingress once. */
  Response request(String method, String path, String body) throws InterruptedException {
    return send(node -> jsonRequest(node, method, path, body));
  }

  private static HttpRequest.Builder jsonRequest(
      JvmNode node, String method, String path, String body) {
    return HttpRequest.newBuilder(node.uri(path))
        .header("Content-Type", "application/json")
        .method(method, BodyPublishers.ofString(body));
  }

  /** Reads an account's row from the view, after the view has applied the account's events. */
  Response statement(String account) throws InterruptedException {
    return send(node -> HttpRequest.newBuilder(node.uri("/statements/" + account)));
  }

  /** Sends a request to {@code /mesh/v1/consumers} followed by the given suffix. */
  Response consumers(String method, String suffix) throws InterruptedException {
    return send(
        node ->
            HttpRequest.newBuilder(node.adminUri("/mesh/v1/consumers" + suffix))
                .method(method, BodyPublishers.noBody()));
  }

  /** Returns the response of one node's admin port. A failure does not count as an error. */
  Response admin(JvmNode node, String path) throws InterruptedException {
    return exchange(HttpRequest.newBuilder(node.adminUri(path)));
  }

  /** Returns the number of pending events of all consumers, or -1 if it is unavailable. */
  long pendingEvents() throws IOException, InterruptedException {
    Response response = consumers("GET", "");
    List<JsonNode> counts = response.ok() ? response.json().findValues("pendingEvents") : List.of();
    return counts.isEmpty() ? -1 : counts.stream().mapToLong(JsonNode::asLong).sum();
  }

  /** Returns the number of failed requests for each error code. */
  Map<String, Integer> errors() {
    return new TreeMap<>(errors);
  }

  int errors(String code) {
    return errors.getOrDefault(code, 0);
  }

  private Response send(Function<JvmNode, HttpRequest.Builder> request)
      throws InterruptedException {
    List<JvmNode> nodes = deployment.nodes();
    Response response =
        nodes.isEmpty()
            ? new Response(0, NO_RESPONSE, "No node is running")
            : exchange(request.apply(nodes.get(requests.getAndIncrement() % nodes.size())));
    if (!response.ok()) {
      errors.merge(response.code(), 1, Integer::sum);
    }
    return response;
  }

  private Response exchange(HttpRequest.Builder request) throws InterruptedException {
    try {
      HttpResponse<String> response =
          http.send(request.timeout(Duration.ofSeconds(30)).build(), BodyHandlers.ofString());
      int status = response.statusCode();
      String body = response.body();
      if (status / 100 == 2) {
        return new Response(status, "", body);
      }
      String code = body.startsWith("{") ? JSON.readTree(body).path("code").asText() : "" + status;
      return new Response(status, code, body);
    } catch (IOException failure) {
      return new Response(0, NO_RESPONSE, failure.toString());
    }
  }
}
