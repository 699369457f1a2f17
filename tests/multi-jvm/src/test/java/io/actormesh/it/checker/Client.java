package io.actormesh.it.checker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP client that sends requests to the nodes in round-robin order. Thread-safe. */
public final class Client {

  /** The pseudo error code of a request that received no response. */
  private static final String NO_RESPONSE = "no response";

  private static final int RETRY_DELAY_MILLIS = 250;
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** A response. The status is 0 if there was none, and the error code is empty for 2xx. */
  public record Response(int status, String code, String body) {

    public boolean ok() {
      return status / 100 == 2;
    }

    /** Returns whether the mesh has failed to serve the request, as opposed to rejecting it. */
    public boolean failed() {
      return status == 0 || status == 409 || status == 429 || status >= 500;
    }

    public JsonNode json() throws IOException {
      return JSON.readTree(body);
    }

    public <T> T as(Class<T> type) throws IOException {
      return JSON.readValue(body, type);
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Deployment deployment;
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final Map<String, Integer> errors = new ConcurrentHashMap<>();
  private final Queue<String> forbiddenFailures = new ConcurrentLinkedQueue<>();
  private volatile boolean failuresForbidden;

  Client(Deployment deployment) {
    this.deployment = deployment;
  }

  /**
   * Sends a request to the ingress once.
   *
   * @param key the idempotency key, or an empty string
   * @param body the JSON text, or an object that is converted to JSON
   */
  public Response send(String method, String path, String key, Object body)
      throws IOException, InterruptedException {
    boolean forbidden = failuresForbidden;
    String json = body instanceof String text ? text : JSON.writeValueAsString(body);
    HttpRequest.Builder request = request(method, nextNode().uri(path), json);
    if (!key.isEmpty()) {
      request.header("Idempotency-Key", key);
    }
    inFlight.incrementAndGet();
    Response response = exchange(request);
    inFlight.decrementAndGet();
    if (response.failed()) {
      errors.merge(response.code(), 1, Integer::sum);
      if (forbidden) {
        forbiddenFailures.add(method + " " + path + ": " + response);
      }
    }
    return response;
  }

  /** Repeats a request until the mesh has served or rejected it. */
  public Response sendUntilServed(String method, String path, String key, Object body)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + Run.TIMEOUT.toNanos();
    Response response = send(method, path, key, body);
    while (response.failed()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError(method + " " + path + " keeps failing: " + response);
      }
      Thread.sleep(RETRY_DELAY_MILLIS);
      response = send(method, path, key, body);
    }
    return response;
  }

  /** Repeats a request until the mesh has served it, and asserts that its status is 2xx. */
  @CanIgnoreReturnValue
  public Response sendUntilOk(String method, String path, String key, Object body)
      throws IOException, InterruptedException {
    Response response = sendUntilServed(method, path, key, body);
    if (!response.ok()) {
      throw new AssertionError(method + " " + path + " was rejected: " + response);
    }
    return response;
  }

  /** Sends a request to {@code /mesh/v1/consumers} followed by the given suffix. */
  @CanIgnoreReturnValue
  public Response consumers(String method, String suffix) throws InterruptedException {
    return admin(nextNode(), method, "/mesh/v1/consumers" + suffix, "");
  }

  /** Sends a request to one node's admin port. A failure does not count as an error. */
  public Response admin(JvmNode node, String method, String path, String body)
      throws InterruptedException {
    return exchange(request(method, node.adminUri(path), body));
  }

  public JvmNode nextNode() {
    List<JvmNode> nodes = deployment.nodes();
    if (nodes.isEmpty()) {
      throw new IllegalStateException("No node is running");
    }
    return nodes.get(requests.getAndIncrement() % nodes.size());
  }

  /**
   * Returns the number of pending events, or -1 if it is unavailable.
   *
   * @param suffix a slash and the name of a consumer, or an empty string for all consumers
   */
  public long pendingEvents(String suffix) throws IOException, InterruptedException {
    Response response = consumers("GET", suffix);
    List<JsonNode> counts = response.ok() ? response.json().findValues("pendingEvents") : List.of();
    return counts.isEmpty() ? -1 : counts.stream().mapToLong(JsonNode::asLong).sum();
  }

  int inFlight() {
    return inFlight.get();
  }

  /** Returns the number of failed requests for each error code. */
  Map<String, Integer> errors() {
    return new TreeMap<>(errors);
  }

  /** Sets whether the failure of a request that starts from now on is a violation. */
  void forbidFailures(boolean forbidden) {
    failuresForbidden = forbidden;
  }

  List<String> forbiddenFailures() {
    return List.copyOf(forbiddenFailures);
  }

  private static HttpRequest.Builder request(String method, URI uri, String body) {
    return HttpRequest.newBuilder(uri)
        .timeout(Duration.ofSeconds(30))
        .header("Content-Type", "application/json")
        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
  }

  private Response exchange(HttpRequest.Builder request) throws InterruptedException {
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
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
