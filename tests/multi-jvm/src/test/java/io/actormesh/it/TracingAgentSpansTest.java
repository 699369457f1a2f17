package io.actormesh.it;

import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.fixtures.Wallet;
import io.actormesh.it.Collector.ReceivedSpan;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the spans that a node with a database exports under the OpenTelemetry Java agent. */
@Tag("release")
@StartsJvms
class TracingAgentSpansTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String PARENT = "00f067aa0ba902b7";
  private static final String CONFIG =
      """
      actormesh.cluster.arbiter = postgresql
      actormesh.services.default.health.interval = 1 s
      actormesh.ingress.auth.jwt { issuer = "http://127.0.0.1:%1$d", audience = [shop], refresh = 1 s }
      actormesh.external {
        billing { endpoints = [{ address = "127.0.0.1:%1$d" }], health-check = "/health" }
        absent.endpoints = [{ address = "127.0.0.1:%2$d" }]
        absent.health-check = "/health"
      }
      """;

  record Order(ActorRef<String> replyTo) {}

  /** The application under the agent. Its arguments are a JDBC URL and the URL of a server. */
  public static final class Application {
    private static final ServiceContract<Order> SHOP = ServiceContract.of("shop", Order.class);
    private static final ServiceContract<Wallet.Command> WALLET = Wallet.contract("wallet");

    private Application() {}

    public static void main(String[] arguments) {
      MeshNode.builder()
          .hostWith(WALLET, Wallet.placement(), Application::wallet)
          .hostWith(
              SHOP, clients -> Behaviors.receiveMessage(order -> handle(order, clients, arguments)))
          .consume(
              EventConsumer.fromNow("audit", WALLET, Wallet.Booked.class),
              (event, clients) -> {
                query(arguments[0], "consumer_query");
                return CompletableFuture.completedFuture(null);
              })
          .expose(SHOP, http -> http.get("/order", Order.class))
          .start();
    }

    private static Wallet wallet(ServiceClients clients, String id) {
      var unused =
          clients
              .reminders(WALLET)
              .<Wallet.Statement>every("report", Duration.ofDays(1), to -> new Wallet.Show(id, to));
      return new Wallet(WALLET, id, () -> {});
    }

    private static Behavior<Order> handle(Order order, ServiceClients node, String[] arguments)
        throws IOException, InterruptedException {
      query(arguments[0], "handler_query");
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .build()
          .send(
              HttpRequest.newBuilder(URI.create(arguments[1] + "/own")).build(),
              BodyHandlers.discarding());
      ServiceClients clients = node.onBehalfOf(order.replyTo());
      MeshReplies.reply(
          order.replyTo(),
          Wallet.book(clients.client(WALLET), "ann", "order", 1)
              .thenCompose(
                  balance -> clients.external("billing").send("/invoice", HttpRequest.Builder::GET))
              .thenApply(ExternalReply::text));
      return Behaviors.same();
    }

    private static void query(String url, String name) {
      try {
        Sql.execute(url, "select 1 as " + name);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private final Map<String, String> traceparents = new ConcurrentHashMap<>();
  private final Map<String, Integer> requests = new ConcurrentHashMap<>();

  @Test
  void onlyRequestsAreTracedAndEachHopHasOneSpan(@TempDir Path folder) throws Exception {
    HttpServer billing = startBilling();
    try (Collector collector = new Collector();
        PostgresDatabase database = PostgresDatabase.create();
        JvmMesh mesh = JvmMesh.of(Application.class, 1)) {
      int port = billing.getAddress().getPort();
      Path config = folder.resolve("node.conf");
      Files.writeString(
          config, database.settings() + "\n" + CONFIG.formatted(port, UnusedPorts.next()));
      JvmNode node =
          mesh.node("a")
              .arguments(database.url(), "http://127.0.0.1:" + port)
              .jvm(
                  "-javaagent:"
                      + Path.of("target/agent/opentelemetry-javaagent.jar").toAbsolutePath(),
                  "-Dconfig.file=" + config,
                  "-Dactormesh.services.default.deadline=60s",
                  "-Dotel.exporter.otlp.traces.endpoint=" + collector.endpoint(),
                  "-Dotel.bsp.schedule.delay=100",
                  "-Dotel.metrics.exporter=none",
                  "-Dotel.logs.exporter=none")
              .launch();
      // The agent inspects every class, which multiplies the time of a start.
      node.awaitReady(JvmMesh.START_LIMIT.multipliedBy(2));

      List<String> traces = List.of("1".repeat(32), "2".repeat(32), "3".repeat(32));
      HttpClient http1 = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      assertTraced(http1, node, collector, traces.get(0));
      HttpClient http2 = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
      assertTraced(http2, node, collector, traces.get(1));

      // Several rounds of every poll and probe pass. Their spans would precede the last trace.
      for (String path : List.of("/health", "/keys")) {
        int before = requests.getOrDefault(path, 0);
        await()
            .atMost(TIMEOUT)
            .until(() -> node.ready() && requests.getOrDefault(path, 0) > before + 3);
      }
      http1.send(
          HttpRequest.newBuilder(node.adminUri("/metrics")).build(), BodyHandlers.discarding());
      assertTraced(http2, node, collector, traces.get(2));

      assertThat(collector.spans())
          .filteredOn(span -> !traces.contains(span.traceId()))
          .extracting(span -> span.name() + " " + span.attributes().get("thread.name"))
          .isEmpty();
    } finally {
      billing.stop(0);
    }
  }

  private void assertTraced(HttpClient http, JvmNode node, Collector collector, String trace)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(node.uri("/order"))
                .header("traceparent", "00-" + trace + "-" + PARENT + "-01")
                .build(),
            BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response::body).isEqualTo(200);
    assertThat(response.version()).isEqualTo(http.version());
    await().atMost(TIMEOUT).untilAsserted(() -> assertSpans(collector.spansOfTrace(trace)));
  }

  private void assertSpans(List<ReceivedSpan> spans) {
    assertThat(spans)
        .filteredOn(span -> span.parent().equals(PARENT))
        .singleElement()
        .returns("GET /order", ReceivedSpan::name)
        .returns(SPAN_KIND_SERVER, ReceivedSpan::kind);
    assertThat(parent(spans, "handler_query").name()).isEqualTo("serve shop/order");
    assertThat(parent(spans, "/own").name()).isEqualTo("serve shop/order");
    assertThat(parent(spans, "consumer_query").name()).isEqualTo("process audit");
    assertThat(withAttribute(spans, "/invoice"))
        .singleElement()
        .returns(SPAN_KIND_CLIENT, ReceivedSpan::kind)
        .satisfies(span -> assertThat(traceparents.get("/invoice")).contains(span.id()));
  }

  /** Returns the parent of the only span that has an attribute with the given text. */
  private static ReceivedSpan parent(List<ReceivedSpan> spans, String text) {
    List<ReceivedSpan> children = withAttribute(spans, text);
    assertThat(children).as("spans with %s", text).hasSize(1);
    return spans.stream()
        .filter(span -> span.id().equals(children.get(0).parent()))
        .findAny()
        .orElseThrow(() -> new AssertionError("The span with " + text + " has no parent"));
  }

  private static List<ReceivedSpan> withAttribute(List<ReceivedSpan> spans, String text) {
    return spans.stream()
        .filter(span -> span.attributes().values().stream().anyMatch(value -> value.contains(text)))
        .toList();
  }

  /** Starts a server that is both an external service and an OpenID issuer. */
  private HttpServer startBilling() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = requireNonNull(exchange.getRequestURI().getPath());
            requests.merge(path, 1, Integer::sum);
            traceparents.put(
                path, String.valueOf(exchange.getRequestHeaders().getFirst("traceparent")));
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            String json =
                path.equals("/keys")
                    ? "{\"keys\":[]}"
                    : "{\"issuer\":\"%1$s\",\"jwks_uri\":\"%1$s/keys\"}".formatted(url);
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }
}
