package io.actormesh.runtime.node;

import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE;
import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE_CANCELED;
import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE_WON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.test.RecordedSpans;
import io.actormesh.test.UnusedPorts;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests hedging over real links, from a node that only calls the services of two other nodes. */
@Tag("full")
class HedgedMeshTest {

  private static final ServiceContract<Lookup.Command> LOOKUP = Lookup.contract("lookup");
  private static final ServiceContract<Lookup.Command> SINGLE = Lookup.contract("single");
  private static final ServiceContract<Lookup.Command> KEYED = Lookup.contract("keyed");
  private static final String CONFIG =
      """
      actormesh.external.billing.endpoints = [{ address = "127.0.0.1:PORT" }]
      actormesh.services {
        default.hedge-after = p50
        lookup { execution = blocking, balance.algorithm = round-robin, retry.per-second = 10000 }
      }
      """
          .replace("PORT", Integer.toString(UnusedPorts.next()));

  private static final RecordedSpans SPANS = new RecordedSpans();
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Semaphore LEFT_GATE = new Semaphore(1);
  private static final Set<String> STARTED_ON_LEFT = ConcurrentHashMap.newKeySet();

  private static MeshNode caller;
  private static MeshNode left;
  private static MeshNode right;

  @BeforeAll
  static void start() throws Exception {
    caller = node("caller", "").start();
    left = server("left", LEFT_GATE, STARTED_ON_LEFT);
    right = server("right", new Semaphore(1), ConcurrentHashMap.newKeySet());
    await().until(() -> caller.services().lookup("lookup").size() == 2);
    for (String service : List.of("single", "keyed")) {
      await().until(() -> !caller.services().lookup(service).isEmpty());
    }
    for (int i = 0; i < 100; i++) {
      find(LOOKUP, "warm-up", 0).get(30, SECONDS);
    }
  }

  private static MeshNodeBuilder node(String name, String seeds) {
    return MeshNode.builder()
        .config(ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.load()))
        .environment(
            Map.of(
                "MESH_NODE",
                name,
                "MESH_PORT",
                "0",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_HTTP_PORT",
                "",
                "MESH_SEEDS",
                seeds))
        .openTelemetry(SPANS);
  }

  private static MeshNode server(String name, Semaphore gate, Set<String> started) {
    Semaphore open = new Semaphore(100);
    return node(name, "127.0.0.1:" + caller.clusterPort())
        .host(LOOKUP, () -> Lookup.create(name, gate, started))
        .host(SINGLE, Placement.single(), () -> Lookup.create(name, open, started))
        .host(KEYED, Placement.keyed("key"), key -> Lookup.create(name, open, started))
        .start();
  }

  @AfterAll
  static void stop() throws Exception {
    for (MeshNode node : List.of(right, left, caller)) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void stalledInstanceIsBypassedAndDropsItsQueuedCalls() throws Exception {
    LEFT_GATE.acquire();
    try {
      for (int i = 0; i < 10; i++) {
        assertThat(find(LOOKUP, "stalled-" + i, 0).get(30, SECONDS)).isEqualTo("right");
      }
      // Only the attempt that blocks the instance remains in flight.
      await().until(() -> attemptsInFlight() <= 1);
    } finally {
      LEFT_GATE.release();
    }
    await().until(() -> attemptsInFlight() == 0);

    assertThat(STARTED_ON_LEFT).filteredOn(key -> key.startsWith("stalled")).hasSizeLessThan(2);
    assertThat(spansWith(HEDGE)).isNotEmpty();
    assertThat(spansWith(HEDGE_WON)).isNotEmpty();
    assertThat(spansWith(HEDGE_CANCELED))
        .isNotEmpty()
        .allMatch(span -> span.getStatus().getStatusCode() == StatusCode.UNSET);
    assertThat(admin("/metrics"))
        .containsPattern("mesh_hedges_won_total\\{operation=\"find\",service=\"lookup\"} [1-9]")
        .containsPattern("mesh_hedge_losers_canceled_total\\{[^}]*\"lookup\"} [1-9]")
        .doesNotContain("MESH-CANCELLED");
  }

  @Test
  void racingRepliesCompleteEveryCallAndLeakNoAttempt() throws Exception {
    for (int round = 0; round < 50; round++) {
      List<MeshFuture<String>> calls = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        calls.add(find(LOOKUP, "race", i % 4 == 0 ? 10 : 0));
      }
      for (MeshFuture<String> call : calls) {
        assertThat(call.get(30, SECONDS)).isIn("left", "right");
      }
    }
    await().until(() -> attemptsInFlight() == 0);
  }

  @Test
  void streamsOneWayMessagesAndStatefulServicesAreNotHedged() throws Exception {
    ServiceClient<Lookup.Command> lookup = caller.asService().client(LOOKUP);
    lookup.tell(new Lookup.Touch("a")).get(30, SECONDS);
    Source<String, NotUsed> stream =
        lookup.<Source<String, NotUsed>>ask(to -> new Lookup.Watch("a", to)).get(30, SECONDS);
    stream.runWith(Sink.ignore(), caller.system()).toCompletableFuture().get(30, SECONDS);
    find(SINGLE, "a", 0).get(30, SECONDS);
    find(KEYED, "a", 0).get(30, SECONDS);

    assertThat(admin("/metrics"))
        .contains(
            "skipped_total{operation=\"touch\",reason=\"not_unary\",service=\"lookup\"}",
            "skipped_total{operation=\"watch\",reason=\"not_unary\",service=\"lookup\"}",
            "skipped_total{operation=\"find\",reason=\"stateful\",service=\"single\"}",
            "skipped_total{operation=\"find\",reason=\"stateful\",service=\"keyed\"}");
  }

  @ParameterizedTest
  @CsvSource({
    "lookup/explain?operation=find, ms (p50)",
    "lookup/explain?operation=find&session=a, belongs to a session",
    "lookup/explain?operation=watch, has a stream",
    "single/explain?operation=find, keyed or a singleton"
  })
  void adminApiExplainsHedging(String path, String text) throws Exception {
    assertThat(admin("/mesh/v1/services/" + path)).contains("\"hedging\"", text);
  }

  @ParameterizedTest
  @CsvSource({"single", "keyed", "billing"})
  void livePolicyForAServiceThatCannotBeHedgedIsRejected(String service) throws Exception {
    PolicyOutcome outcome = change(service, "hedge-after = p95");

    assertThat(outcome.status()).isEqualTo(PolicyOutcome.Status.INVALID);
    assertThat(outcome.problems()).anyMatch(problem -> problem.contains("cannot be hedged"));
  }

  @Test
  void livePolicyChangesThePercentile() throws Exception {
    try {
      change("lookup", "operations.find.hedge-after = p75");
      assertThat(admin("/mesh/v1/services/lookup/explain?operation=find")).contains("ms (p75)");
    } finally {
      change("lookup", "");
    }
  }

  private static PolicyOutcome change(String service, String text) throws Exception {
    PolicyChange change =
        new PolicyChange(service, text, false, PolicyChange.ANY, "test", Duration.ofSeconds(10));
    return caller.controller().change(change).toCompletableFuture().get(30, SECONDS);
  }

  private static MeshFuture<String> find(
      ServiceContract<Lookup.Command> contract, String key, int delayMillis) {
    return caller
        .asService()
        .client(contract)
        .ask(replyTo -> new Lookup.Find(key, delayMillis, replyTo));
  }

  private static int attemptsInFlight() {
    return caller.services().lookup("lookup").stream().mapToInt(ServiceEndpoint::inFlight).sum();
  }

  private static List<SpanData> spansWith(AttributeKey<Boolean> key) {
    return SPANS.all().stream()
        .filter(span -> Boolean.TRUE.equals(span.getAttributes().get(key)))
        .toList();
  }

  private static String admin(String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + caller.adminPort() + path);
    return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
  }
}
