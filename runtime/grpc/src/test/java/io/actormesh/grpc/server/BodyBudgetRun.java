package io.actormesh.grpc.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.CodedOutputStream;
import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.MeshCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.stream.javadsl.Source;

/** The node and the clients of {@link BodyBudgetTest}. */
public final class BodyBudgetRun {

  public sealed interface Command {
    ActorRef<String> replyTo();
  }

  public record Values(List<String> values, ActorRef<String> replyTo) implements Command {}

  public record Sets(List<Set<Integer>> a, ActorRef<String> replyTo) implements Command {}

  public record Maps(List<Map<String, String>> a, ActorRef<String> replyTo) implements Command {}

  public record Attach(List<Set<Integer>> a, Source<byte[], NotUsed> file, ActorRef<String> replyTo)
      implements Command {}

  public record Text(String text, ActorRef<String> replyTo) implements Command {}

  public record Store(FormFile file, ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> BULK = ServiceContract.of("bulk", Command.class);
  private static final String JSON = "application/json";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String MULTIPART = "multipart/form-data; boundary=b";
  private static final String TEXT = "text/plain";

  /** A size that leaves room for the syntax around a value within the default max-body. */
  private static final int SIZE = (1 << 20) - 200;

  /** The number of concurrent requests whose bodies together exceed the heap. */
  private static final int BEYOND_HEAP = 150;

  /** The number of concurrent requests whose bodies together exceed the memory budget. */
  private static final int BEYOND_BUDGET = 34;

  /** A body that the application retains until the response is completed. */
  private record Retained(Object body, CompletableFuture<HttpResponse> response) {}

  private static final Queue<Retained> RETAINED = new ConcurrentLinkedQueue<>();

  private final HttpClient http1 =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpClient http2 = HttpClient.newHttpClient();
  private final MeshCluster mesh;

  private BodyBudgetRun(int upstreamPort) {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                "actormesh.external.sink.endpoints = [{ address = \"127.0.0.1:"
                    + upstreamPort
                    + "\" }]\n"
                    + """
                    actormesh.ingress.proxy = [{ prefix = "/proxy", service = sink }]
                    actormesh.services.default.deadline = 1 m
                    """)
            .each((node, index) -> addRoutes(node))
            .start();
  }

  /** Exits with a status other than 0 if a response is unexpected. */
  public static void main(String[] args) {
    try {
      new BodyBudgetRun(startUpstream()).run();
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  private static int startUpstream() throws IOException {
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BEYOND_HEAP);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    return server.getAddress().getPort();
  }

  private static void addRoutes(MeshNodeBuilder node) {
    node.host(BULK, BodyBudgetRun::bulk)
        .expose(
            BULK,
            http ->
                http.withDefaultRoutes()
                    .post("/form", Text.class, route -> route.form())
                    .post("/raw", Text.class, route -> route.rawBody("text", TEXT))
                    .post("/attach", Attach.class, route -> route.form())
                    .post("/file", Store.class, route -> route.form()))
        .route("POST /handler/bytes", (request, clients) -> retain(request.bytes()).get(1, MINUTES))
        .route("POST /handler/text", (request, clients) -> retain(request.text()).get(1, MINUTES))
        .route(
            "POST /handler/form",
            (request, clients) -> retain(request.form(1 << 20)).get(1, MINUTES))
        .route(
            "POST /handler/upload",
            (request, clients) -> retain(request.form(4 << 20)).get(1, MINUTES))
        .routes(
            context ->
                Directives.path(
                    "pekko",
                    () ->
                        Directives.entity(
                            Unmarshaller.entityToString(),
                            text -> Directives.completeWithFuture(retain(text)))));
  }

  private static Behavior<Command> bulk() {
    return Behaviors.receiveMessage(
        command -> {
          var unused = retain(command).thenRun(() -> command.replyTo().tell("done"));
          return Behaviors.same();
        });
  }

  private static CompletableFuture<HttpResponse> retain(Object body) {
    var response = new CompletableFuture<HttpResponse>();
    RETAINED.add(new Retained(body, response));
    return response;
  }

  private void run() throws Exception {
    byte[] text = bytes("x".repeat(SIZE));
    byte[] oneValue = bytes("{\"text\":\"" + "x".repeat(SIZE) + "\"}");
    byte[] tinyValues = bytes("{\"values\":[" + "\"x\",".repeat(SIZE / 4) + "\"x\"]}");
    byte[] form = bytes("text=" + "x".repeat(SIZE));
    byte[] tinyFields = bytes("a&".repeat(SIZE / 2));
    byte[] field = multipart("name=text");
    Map<String, HttpRequest.Builder> kinds = new LinkedHashMap<>();
    kinds.put("JSON", post("/bulk/text", JSON, oneValue));
    kinds.put("tiny JSON values", post("/bulk/values", JSON, tinyValues));
    kinds.put(
        "compressed JSON",
        post("/bulk/values", JSON, gzip(tinyValues)).header("Content-Encoding", "gzip"));
    kinds.put("URL-encoded form", post("/form", FORM, form));
    kinds.put("multipart field", post("/form", MULTIPART, field));
    kinds.put("multipart file", post("/file", MULTIPART, multipart("name=file; filename=a")));
    kinds.put("raw body", post("/raw", TEXT, text));
    kinds.put("handler bytes", post("/handler/bytes", TEXT, text));
    kinds.put("handler JSON text", post("/handler/text", JSON, oneValue));
    kinds.put("handler URL-encoded form", post("/handler/form", FORM, form));
    kinds.put("handler multipart form", post("/handler/form", MULTIPART, field));
    kinds.put("Pekko HTTP route", post("/pekko", TEXT, text));
    kinds.put("gRPC", post("/bulk.v1.Bulk/Text", "application/grpc", grpcMessage(text)));
    kinds.put("proxy", post("/proxy", TEXT, text));

    for (var kind : kinds.entrySet()) {
      List<HttpRequest.Builder> request = List.of(kind.getValue());
      List<Integer> statuses = send(kind.getKey(), request, BEYOND_BUDGET);
      assertThat(statuses).isSubsetOf(200, 503);
      if (!List.of("multipart file", "proxy").contains(kind.getKey())) {
        assertThat(statuses).as("statuses of bodies that stay in memory").contains(503);
      }
      // Every request can be rejected in a burst, but the memory is available again afterward.
      await()
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofSeconds(20))
          .until(() -> send("alone", request, 1).contains(200));
    }
    assertThat(send("all kinds", List.copyOf(kinds.values()), BEYOND_HEAP)).isSubsetOf(200, 503);
    assertThat(send("many handlers", List.of(post("/handler/bytes", TEXT, text)), BEYOND_HEAP))
        .containsExactly(200, 503);
    var tooManyFields =
        List.of(post("/form", FORM, tinyFields), post("/handler/form", FORM, tinyFields));
    assertThat(send("too many fields", tooManyFields, 8)).contains(400).isSubsetOf(400, 503);
    sendSmallContainers();
    sendBodiesThatGrowAfterTheRouteStarts(text);
  }

  private void sendSmallContainers() throws Exception {
    byte[] tooManySets = array("[1]", SIZE);
    for (var request :
        List.of(
            post("/bulk/sets", JSON, tooManySets),
            post("/bulk/sets", JSON, gzip(tooManySets)).header("Content-Encoding", "gzip"),
            post("/attach", MULTIPART, setsAndFile(SIZE - 200)))) {
      assertThat(send("too many sets", List.of(request), 1)).containsExactly(413);
    }
    byte[] maps = array("{\"\":\"\"}", SIZE);
    for (var request :
        List.of(
            post("/bulk/sets", JSON, array("[1]", SIZE / 2)),
            post("/bulk/maps", JSON, maps),
            post("/bulk/maps", JSON, gzip(maps)).header("Content-Encoding", "gzip"),
            post("/attach", MULTIPART, setsAndFile(SIZE / 2)))) {
      assertThat(send("small containers", List.of(request), 30)).isSubsetOf(200, 503);
      await()
          .pollDelay(Duration.ZERO)
          .until(() -> send("alone", List.of(request), 1).contains(200));
    }
  }

  private void sendBodiesThatGrowAfterTheRouteStarts(byte[] text) throws Exception {
    byte[] dense = array("1", SIZE);
    byte[] fieldAndFile =
        bytes(
            part("name=text", "x".repeat(SIZE))
                + part("name=file; filename=a", "x".repeat(SIZE))
                + "--b--\r\n");
    var chunked = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(text));
    sendWaiting(
        "chunked",
        BEYOND_HEAP,
        post("/handler/bytes", TEXT, text).POST(chunked),
        post("/pekko", TEXT, text).POST(chunked));
    sendWaiting("dense JSON", 30, post("/handler/text", JSON, dense), post("/pekko", JSON, dense));
    sendWaiting("field and file", 30, post("/handler/upload", MULTIPART, fieldAndFile));
  }

  /** Sends requests that wait for each other's memory, so the routes respond in rounds. */
  private void sendWaiting(String name, int count, HttpRequest.Builder... kinds) throws Exception {
    List<CompletableFuture<Integer>> responses = start(List.of(kinds), count);
    await()
        .pollInterval(Duration.ofMillis(200))
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              respond();
              return responses.stream().allMatch(Future::isDone);
            });
    assertThat(statuses(name, responses)).contains(200).isSubsetOf(200, 503);
  }

  /** Sends requests concurrently, and returns the distinct statuses. */
  private List<Integer> send(String name, List<HttpRequest.Builder> kinds, int count)
      throws Exception {
    List<CompletableFuture<Integer>> responses = start(kinds, count);
    await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofMinutes(1))
        .until(() -> responses.stream().filter(Future::isDone).count() + RETAINED.size() >= count);
    respond();
    return statuses(name, responses);
  }

  private List<CompletableFuture<Integer>> start(List<HttpRequest.Builder> kinds, int count) {
    List<CompletableFuture<Integer>> responses = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      HttpRequest request = kinds.get(i % kinds.size()).build();
      HttpClient client = request.uri().getPath().startsWith("/bulk.v1") ? http2 : http1;
      responses.add(
          client
              .sendAsync(request, BodyHandlers.discarding())
              .thenApply(
                  // The headers of a failed gRPC call contain its code.
                  response ->
                      response
                          .headers()
                          .firstValue("mesh-code")
                          .filter(code -> response.statusCode() == 200)
                          .map(BodyBudgetRun::statusOf)
                          .orElse(response.statusCode())));
    }
    return responses;
  }

  private static void respond() {
    while (!RETAINED.isEmpty()) {
      RETAINED.remove().response().complete(HttpResponse.create());
    }
  }

  private static List<Integer> statuses(String name, List<CompletableFuture<Integer>> responses)
      throws Exception {
    Map<Integer, Integer> statuses = new TreeMap<>();
    for (CompletableFuture<Integer> response : responses) {
      statuses.merge(response.get(1, MINUTES), 1, Integer::sum);
    }
    System.out.println("RESULT " + name + ": " + statuses);
    return List.copyOf(statuses.keySet());
  }

  private static int statusOf(String code) {
    return Stream.of(FailureCode.values())
        .filter(each -> each.code().equals(code))
        .findAny()
        .orElseThrow()
        .httpStatus();
  }

  /** Returns a request that streams its body, because a byte array would be copied per request. */
  private HttpRequest.Builder post(String path, String type, byte[] body) {
    var stream = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body));
    return HttpRequest.newBuilder(mesh.uri(path))
        .header("Content-Type", type)
        .POST(BodyPublishers.fromPublisher(stream, body.length));
  }

  private byte[] grpcMessage(byte[] text) throws Exception {
    // This request also upgrades the client's connection to HTTP/2.
    var proto = HttpRequest.newBuilder(mesh.uri("/grpc/bulk/v1/bulk.proto")).build();
    String schema = http2.send(proto, BodyHandlers.ofString()).body();
    Matcher field = Pattern.compile(" text = (\\d+)").matcher(schema);
    assertThat(field.find()).as(schema).isTrue();
    int number = Integer.parseInt(field.group(1));
    int size = CodedOutputStream.computeByteArraySize(number, text);
    byte[] frame = ByteBuffer.allocate(5 + size).put((byte) 0).putInt(size).array();
    CodedOutputStream.newInstance(frame, 5, size).writeByteArray(number, text);
    return frame;
  }

  private static byte[] multipart(String parameters) {
    return bytes(part(parameters, "x".repeat(SIZE)) + "--b--\r\n");
  }

  private static byte[] setsAndFile(int size) {
    String sets = part("name=a\r\nContent-Type: " + JSON, elements("[1]", size));
    return bytes(sets + part("name=file; filename=a", "x") + "--b--\r\n");
  }

  private static String part(String parameters, String content) {
    return "--b\r\nContent-Disposition: form-data; " + parameters + "\r\n\r\n" + content + "\r\n";
  }

  private static byte[] array(String element, int size) {
    return bytes("{\"a\":" + elements(element, size) + "}");
  }

  private static String elements(String element, int size) {
    return "[" + (element + ",").repeat(size / (element.length() + 1)) + element + "]";
  }

  private static byte[] gzip(byte[] body) throws IOException {
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(body);
    }
    return compressed.toByteArray();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
