package io.actormesh.entrances;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import io.actormesh.client.MeshClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.testkit.MeshCluster;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One call of a client, which can be sent through any entrance.
 *
 * @param key the API key, or an empty string for an anonymous client
 * @param id a spelling of the ID
 * @param user the value that the client sends in the message, and never in a header
 */
record Probe(MeshCluster mesh, Restriction restriction, String key, String id, String user) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final HttpClient HTTP2 = HttpClient.newHttpClient();

  private static final Pattern STATUS = Pattern.compile("\"status\":(\\d+)");

  /** The HTTP status or its equivalent, and the body. */
  record Result(int status, String body) {}

  Result send(Entrance entrance) throws Exception {
    String service = restriction.service();
    return switch (entrance) {
      case DECLARED_ROUTE -> sendToFirstRoute(false);
      case SECOND_ROUTE -> sendJson("POST", "/" + service + "/second/" + id, fields());
      case DEFAULT_ROUTE ->
          sendJson(
              "POST",
              "/" + service + "/read",
              "\"id\":" + Long.parseLong(id) + (user.isEmpty() ? "" : "," + fields()));
      case GRPC -> sendGrpc();
      case WEB_SOCKET -> openWebSocket();
      case SERVER_SENT_EVENTS -> sendJson("POST", eventsPath(), fields());
      case JAVA_CLIENT -> sendWithClient();
      case PLAIN_HANDLER -> sendUser("/handler/" + service + "/" + id);
      case PEKKO_ROUTE -> sendUser("/pekko/" + service + "/" + id);
    };
  }

  /** Calls Read or Watch through the route that the restriction names. */
  Result sendToFirstRoute(boolean streaming) throws Exception {
    String path = "/" + restriction.service() + "/first/" + id + (streaming ? "/events" : "");
    return restriction == Restriction.SIZE_LIMIT
        ? send(
            request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("user=" + user)))
        : sendJson(restriction.method(), path, fields());
  }

  private Result sendUser(String path) throws Exception {
    return send(request(path + "?user=" + user));
  }

  private String fields() {
    return user.isEmpty() ? "" : "\"user\":\"" + user + "\"";
  }

  private String eventsPath() {
    String route = restriction.excludesDefaultRoutes() ? "/first/" : "/second/";
    return "/" + restriction.service() + route + id + "/events";
  }

  private Result sendJson(String method, String path, String fields) throws Exception {
    return send(
        request(path)
            .header("Accept", path.endsWith("/events") ? "text/event-stream" : "application/json")
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString("{" + fields + "}")));
  }

  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(mesh.uri(path));
    return key.isEmpty() ? request : request.header("X-API-Key", key);
  }

  private static Result send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response =
        HTTP.sendAsync(request.build(), BodyHandlers.ofString()).get(20, SECONDS);
    // An EventSource cannot read an error response, so it may receive the problem as an event.
    Matcher problem = STATUS.matcher(response.body());
    return new Result(
        problem.find() ? Integer.parseInt(problem.group(1)) : response.statusCode(),
        response.body());
  }

  private Result sendGrpc() throws Exception {
    // A request without a body upgrades the connection to HTTP/2.
    HTTP2.send(
        request("/").method("OPTIONS", BodyPublishers.noBody()).build(), BodyHandlers.discarding());
    var message = new ByteArrayOutputStream();
    CodedOutputStream fields = CodedOutputStream.newInstance(message);
    fields.writeInt64(fieldNumber("id"), Long.parseLong(id));
    fields.writeString(fieldNumber("user"), user);
    fields.flush();
    ByteBuffer frame = ByteBuffer.allocate(5 + message.size());
    frame.put((byte) 0).putInt(message.size()).put(message.toByteArray());
    String service = restriction.service();
    String type = Character.toUpperCase(service.charAt(0)) + service.substring(1);
    HttpRequest request =
        request("/" + service + ".v1." + type + "/Read")
            .header("Content-Type", "application/grpc")
            .POST(BodyPublishers.ofByteArray(frame.array()))
            .build();
    HttpResponse<String> response =
        HTTP2.sendAsync(request, BodyHandlers.ofString()).get(20, SECONDS);
    // The headers contain a code only if the call has failed before its first message.
    return new Result(
        response
            .headers()
            .firstValue("mesh-code")
            .map(Probe::statusOf)
            .orElse(response.statusCode()),
        response.body());
  }

  /** Returns the number of a field, which depends only on its name. */
  private int fieldNumber(String name) throws Exception {
    var reader = new Probe(mesh, restriction, "ann", id, user);
    String schema = send(reader.request("/grpc/authentication/v1/authentication.proto")).body();
    Matcher field = Pattern.compile(" " + name + " = (\\d+)").matcher(schema);
    assertThat(field.find()).as(schema).isTrue();
    return Integer.parseInt(field.group(1));
  }

  private static int statusOf(String code) {
    return Stream.of(FailureCode.values())
        .filter(each -> each.code().equals(code))
        .findAny()
        .orElseThrow()
        .httpStatus();
  }

  private Result openWebSocket() throws Exception {
    WebSocket.Builder builder = HTTP.newWebSocketBuilder();
    if (!key.isEmpty()) {
      builder.header("X-API-Key", key);
    }
    String target = eventsPath() + (user.isEmpty() ? "" : "?user=" + user);
    URI uri = URI.create(mesh.uri(target).toString().replaceFirst("http", "ws"));
    try {
      builder.buildAsync(uri, new WebSocket.Listener() {}).get(20, SECONDS).abort();
      return new Result(200, "");
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof WebSocketHandshakeException rejected) {
        return new Result(rejected.getResponse().statusCode(), "");
      }
      throw failed;
    }
  }

  private Result sendWithClient() throws Exception {
    MeshClient.Builder builder = MeshClient.builder(mesh.uri("/")).httpClient(HTTP);
    if (!key.isEmpty()) {
      builder.header("X-API-Key", key);
    }
    CompletableFuture<Desk.Item> reply =
        builder
            .build()
            .client(Desk.contract(restriction.service()))
            // The client would otherwise wait until a rate limit admits its retry.
            .withDeadline(Duration.ofMillis(restriction == Restriction.RATE_LIMIT ? 500 : 20_000))
            .<Desk.Item>ask(
                replyTo -> new Desk.Read(Long.parseLong(id), Optional.of(user), replyTo));
    try {
      return new Result(200, reply.get(20, SECONDS).toString());
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof MeshFailure failure) {
        return new Result(failure.code().httpStatus(), "");
      }
      throw failed;
    }
  }
}
