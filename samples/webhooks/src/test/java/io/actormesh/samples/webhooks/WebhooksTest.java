package io.actormesh.samples.webhooks;

import static io.actormesh.samples.webhooks.Webhooks.HOOKS;
import static io.actormesh.samples.webhooks.Webhooks.TENANTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.samples.webhooks.Webhooks.Hook;
import io.actormesh.samples.webhooks.Webhooks.Plan;
import io.actormesh.samples.webhooks.Webhooks.Publish;
import io.actormesh.samples.webhooks.Webhooks.Subscribe;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.throttle.Rate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the platform against a receiver on loopback, in virtual time. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WebhooksTest {
  private record Request(String path, String body, String id) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile boolean repaired;
  private HttpServer receiver;
  private MeshCluster mesh;
  private WorkflowClient<Hook> hooks;

  @BeforeAll
  void start() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::receive);
    receiver.start();
    System.setProperty("allowed-hosts.0", url("").getAuthority());
    ConfigFactory.invalidateCaches();
    mesh = MeshCluster.builder().nodes(1).each((node, index) -> Webhooks.declare(node)).start();
    hooks = HOOKS.client(mesh);
  }

  @AfterAll
  void stop() {
    System.clearProperty("allowed-hosts.0");
    mesh.close();
    receiver.stop(0);
  }

  private void receive(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add(new Request(path, body, exchange.getRequestHeaders().getFirst("Webhook-Id")));
    exchange.getResponseHeaders().set("Location", "/elsewhere");
    int status = path.equals("/moved") ? 307 : path.equals("/broken") && !repaired ? 500 : 204;
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  private URI url(String path) {
    return URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + path);
  }

  private List<Request> requestsTo(String path) {
    return requests.stream().filter(request -> request.path().equals(path)).toList();
  }

  private void subscribe(String tenant, String... paths) {
    Plan plan = new Plan(Stream.of(paths).map(this::url).toList(), ZoneId.of("Asia/Tokyo"));
    mesh.client(TENANTS).ask(Subscribe::new, tenant, plan).join();
  }

  @Test
  void messageAndDailyDigestReachEveryEndpoint() {
    subscribe("ann", "/first", "/second");
    mesh.client(TENANTS).ask(Publish::new, "ann", "paid").join();
    mesh.advance(ofDays(2));

    for (String path : List.of("/first", "/second")) {
      assertThat(requestsTo(path))
          .extracting(Request::body)
          .containsExactly("paid", "digest", "digest");
    }
  }

  @Test
  void failedHookWaitsUntilItIsRetried() {
    hooks.start("h-1", new Hook(url("/broken"), "paid"), "shop").join();
    mesh.advance(ofHours(13));

    List<FailedInstance> failed = hooks.failed("shop", 50).join().instances();
    assertThat(failed).extracting(FailedInstance::id).containsExactly("h-1");
    assertThat(requestsTo("/broken")).hasSize(6);

    repaired = true;
    hooks.retryFailed("shop").join();
    await().atMost(ofSeconds(30)).until(() -> requestsTo("/broken").size() == 7);
    assertThat(requestsTo("/broken").stream().map(Request::id).distinct()).hasSize(1);
  }

  @Test
  void pausedLaneKeepsItsHooks() {
    Lane lane = hooks.lane("bank");
    lane.limit(LaneLimits.concurrency(2).withRate(Rate.perSecond(5))).join();
    lane.pause().join();
    hooks.start("h-2", new Hook(url("/bank"), "paid"), "bank").join();
    mesh.advance(ofHours(1));
    assertThat(lane.status().join().waiting()).isEqualTo(1);
    assertThat(requestsTo("/bank")).isEmpty();

    lane.resume().join();
    hooks.result("h-2", ofSeconds(30)).join();
    assertThat(requestsTo("/bank")).hasSize(1);
  }

  @Test
  void postsToNoOtherHostAndFollowsNoRedirect() {
    URI other = URI.create("http://localhost:" + receiver.getAddress().getPort() + "/other");
    hooks.start("h-3", new Hook(other, "paid"), "stranger").join();
    hooks.start("h-4", new Hook(url("/moved"), "paid"), "stranger").join();
    mesh.awaitConsumers();

    assertThat(hooks.result("h-3", ofSeconds(30)).join().reason().orElseThrow())
        .contains("allowed-hosts");
    assertThat(requestsTo("/moved")).isNotEmpty();
    assertThat(requests).extracting(Request::path).doesNotContain("/other", "/elsewhere");
  }
}
