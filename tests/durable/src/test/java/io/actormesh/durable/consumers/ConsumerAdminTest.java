package io.actormesh.durable.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.durable.consumers.kafka.AccountBehavior;
import io.actormesh.durable.consumers.kafka.Accounts;
import io.actormesh.durable.consumers.kafka.Accounts.Deposited;
import io.actormesh.fixtures.Partitions;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Operates a consumer through the admin port of node 0, which hosts nothing and has no database.
 * Nodes 1 and 2 run the consumer. Nodes that start later host only its source.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
class ConsumerAdminTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MAIL = "/mesh/v1/consumers/mail";
  private static final String ODD_KEY = "a/ü &+%";

  private final Set<String> handled = ConcurrentHashMap.newKeySet();
  private volatile boolean repaired;
  private MeshCluster mesh;

  /** Starts the database and returns its settings. The default is the embedded H2 database. */
  String startDatabase() throws Exception {
    return "";
  }

  void stopDatabase() {}

  @BeforeAll
  void start() throws Exception {
    String settings = "actormesh.keyed.partitions = 16\n" + startDatabase();
    mesh = MeshCluster.builder().nodes(3).config(settings).each(this::describe).start();
    Partitions.awaitBalanced(mesh, Accounts.CONTRACT.name(), 2);
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  private void describe(MeshNodeBuilder node, int index) {
    if (index > 0) {
      node.host(
          Accounts.CONTRACT, Placement.keyed("id").storing(Deposited.class), AccountBehavior::new);
    }
    if (index == 1 || index == 2) {
      node.consume(
          EventConsumer.fromNow("mail", Accounts.CONTRACT, Deposited.class),
          (event, clients) -> handle(event));
    }
  }

  private CompletionStage<Boolean> handle(Event<Deposited> event) {
    if (event.value().cents() < 0 && !repaired) {
      throw new IllegalStateException("Negative amount for " + event.key());
    }
    return CompletableFuture.completedStage(handled.add(event.key() + event.sequenceNumber()));
  }

  @Test
  @Order(1)
  void failingKeysAreListedInPagesAndReportedByTheCheckAndTheMetrics() throws Exception {
    deposit(ODD_KEY, -1, -2, 3);
    deposit("bob", -1);
    deposit("cy", 1, -2);

    eventually(
        () ->
            assertThat(json("/mesh/v1/consumers").at("/consumers/0").toString())
                .contains("\"pendingEvents\":5", "\"failingKeys\":3", "\"missingOn\":[]"));
    JsonNode first = json(MAIL + "?limit=2");
    JsonNode second = json(MAIL + "?limit=2&after=" + encode(first.path("next").asText()));
    assertThat(first.path("runningOn")).hasSize(2);
    assertThat(first.findValuesAsText("key")).containsExactly(ODD_KEY, "bob");
    assertThat(second.at("/failures/0").toString())
        .contains("\"sequenceNumber\":2", "Negative amount for cy");
    assertThat(second.path("next").asText()).isEmpty();
    assertThat(send("GET", MAIL + "?limit=501").statusCode()).isEqualTo(400);
    assertThat(json("/mesh/v1/check").findValuesAsText("code")).contains("CHECK-FAILING-KEYS");
    eventually(() -> assertThat(samples("mesh_consumer_failing_keys{")).containsExactly(3.0));
    assertThat(samples("mesh_consumer_delay_seconds_count{")).containsExactlyInAnyOrder(1.0, 0.0);
  }

  @Test
  @Order(2)
  void repeatedSkipDoesNotSkipTheNextEvent() throws Exception {
    String skip = MAIL + "/skip?key=" + encode(ODD_KEY) + "&sequenceNumber=";

    assertThat(send("POST", skip + 3).statusCode()).isEqualTo(409);
    assertThat(send("POST", skip + 1).statusCode()).isEqualTo(200);
    eventually(
        () ->
            assertThat(json(MAIL).at("/failures/0").toString())
                .contains(ODD_KEY, "\"sequenceNumber\":2"));

    assertThat(send("POST", skip + 1).statusCode()).isEqualTo(409);
    assertThat(json(MAIL).path("pendingEvents").asInt()).isEqualTo(4);
  }

  @Test
  @Order(3)
  void retryDeliversTheRemainingEvents() throws Exception {
    assertThat(JSON.readTree(send("POST", MAIL + "/retry?key=bob").body()).toString())
        .isEqualTo("{\"retriedKeys\":1}");
    repaired = true;
    assertThat(send("POST", MAIL + "/retry?all=true").statusCode()).isEqualTo(200);

    eventually(() -> assertThat(json(MAIL).path("pendingEvents").asInt(-1)).isZero());
    assertThat(handled).containsExactlyInAnyOrder(ODD_KEY + 2, ODD_KEY + 3, "bob1", "cy1", "cy2");
  }

  @Test
  @Order(4)
  void consumerCanBeRetiredOnlyAfterAllNodesHaveStoppedRunningIt() throws Exception {
    assertThat(send("POST", MAIL + "/retire").statusCode()).isEqualTo(409);
    List<MeshNode> running = List.of(mesh.node(1), mesh.node(2));
    mesh.start();
    running.forEach(mesh::drain);
    deposit("dee", 1);

    eventually(
        () ->
            assertThat(json("/mesh/v1/check").toString())
                .contains("CHECK-CONSUMER-STOPPED", "no node runs it"));
    assertThat(send("POST", MAIL + "/retire").body()).contains("\"discardedEvents\" : 1");
    assertThat(json("/mesh/v1/consumers").path("consumers")).isEmpty();
    assertThat(send("POST", MAIL + "/retire").statusCode()).isEqualTo(404);
  }

  private void deposit(String id, long... amounts) {
    for (long cents : amounts) {
      assertThat(
              mesh.client(Accounts.CONTRACT)
                  .withDeadline(TIMEOUT)
                  .<Long>ask(replyTo -> new Accounts.Deposit(id, cents, replyTo)))
          .succeedsWithin(TIMEOUT);
    }
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(TIMEOUT).untilAsserted(assertion);
  }

  /** Returns the values of a metric on all nodes. */
  private List<Double> samples(String prefix) throws Exception {
    List<Double> values = new ArrayList<>();
    for (MeshNode node : mesh.nodes()) {
      send(node, "GET", "/metrics")
          .body()
          .lines()
          .filter(line -> line.startsWith(prefix))
          .forEach(line -> values.add(Double.valueOf(line.substring(line.lastIndexOf(' ')))));
    }
    return values;
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private JsonNode json(String path) throws Exception {
    return JSON.readTree(send("GET", path).body());
  }

  private HttpResponse<String> send(String method, String path) throws Exception {
    return send(mesh.node(0), method, path);
  }

  private static HttpResponse<String> send(MeshNode node, String method, String path)
      throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
