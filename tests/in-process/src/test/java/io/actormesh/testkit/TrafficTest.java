package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.groups.Tuple.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.Decision;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.Overloaded;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.ServiceEndpoint;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests routing, sessions, fault injection, mirroring and rate limits. Node 0 runs the ingress and
 * the shop service, which calls the prices service. Node 1 hosts the stable version of the prices
 * service, and node 2 hosts the canary.
 */
@MeshTest(
    nodes = 3,
    config =
        """
        actormesh {
          node.labels.rack = r1
          groups { canary { track = canary }, stable { track = [stable, old], rack = r1 } }
          services.shop.deadline = 2 s
          services.prices.routes = [
            { when { "header:x-canary" = always }, to = canary }
            { when { "argument:item" = [beta-tea, beta-cake] }, to = canary }
            { when { "argument:item" = nothing }, to = "track:none" }
            { split { canary = 30, stable = 70 }, key = "header:x-customer" }
          ]
        }
        """)
@Tag("full")
class TrafficTest {

  sealed interface Prices {}

  record Price(String item, ActorRef<Quote> replyTo) implements Prices {}

  sealed interface Shop {}

  record Buy(String item, ActorRef<Quote> replyTo) implements Shop {}

  record Quote(String by) {}

  private static final ServiceContract<Prices> PRICES = ServiceContract.of("prices", Prices.class);
  private static final ServiceContract<Shop> SHOP = ServiceContract.of("shop", Shop.class);
  private static final int CUSTOMERS = 200;

  private final HttpClient http = HttpClient.newHttpClient();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.hostWith(SHOP, TrafficTest::shop).expose(SHOP).expose(PRICES);
    } else {
      String track = index == 1 ? "stable" : "canary";
      Placement labelled = Placement.everywhere().labelled("track", track).weighing(index);
      node.host(PRICES, labelled, () -> prices(track));
    }
  }

  private static Behavior<Prices> prices(String by) {
    return Behaviors.receiveMessage(
        message -> {
          ((Price) message).replyTo().tell(new Quote(by));
          return Behaviors.same();
        });
  }

  private static Behavior<Shop> shop(ServiceClients clients) {
    return Behaviors.receiveMessage(
        message -> {
          Buy buy = (Buy) message;
          var unused =
              clients
                  .onBehalfOf(buy.replyTo())
                  .client(PRICES)
                  .<Quote>ask(replyTo -> new Price(buy.item(), replyTo))
                  .thenAccept(buy.replyTo()::tell);
          return Behaviors.same();
        });
  }

  @BeforeEach
  void awaitService(MeshCluster mesh) {
    mesh.awaitVisible("prices", 2);
  }

  @AfterEach
  void resetPolicies(MeshCluster mesh) {
    mesh.nodes().forEach(node -> node.policies().overlay(Map.of(), new Findings()));
  }

  @Test
  void nodeWeightCanBeChangedAtRuntime(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "routes = []");
    assertThat(mesh.node(0).services().lookup("prices"))
        .extracting(ServiceEndpoint::labels, ServiceEndpoint::weight)
        .containsExactlyInAnyOrder(
            tuple(Map.of("rack", "r1", "track", "stable"), 1),
            tuple(Map.of("rack", "r1", "track", "canary"), 2));

    assertThat(adminGet(mesh, "/mesh/v1/services/prices")).contains("\"track\" : \"canary\"");

    mesh.node(2).weight("prices", 0).toCompletableFuture().get(20, SECONDS);
    assertThat(countByTrack(mesh, 50)).containsOnlyKeys("stable");
    mesh.node(1).weight("prices", 0).toCompletableFuture().get(20, SECONDS);
    mesh.node(2).weight("prices", 2).toCompletableFuture().get(20, SECONDS);
    assertThat(countByTrack(mesh, 50)).containsOnlyKeys("canary");
    String weightPath = "/mesh/v1/nodes/node-1/weight?service=prices&weight=";
    assertThat(post(mesh, weightPath + 101)).contains("expected: 0 to 100");
    assertThat(post(mesh, weightPath + 1)).contains("\"weight\" : 1");
    // Slow start applies to an instance whose weight is raised from 0.
    await().atMost(20, SECONDS).until(() -> countByTrack(mesh, 20).containsKey("stable"));

    assertThatIllegalArgumentException().isThrownBy(() -> mesh.node(1).weight("prices", 101));
    assertThatIllegalArgumentException().isThrownBy(() -> mesh.node(0).weight("prices", 1));
  }

  @Test
  void ingressHeaderControlsRoutingAtLaterHop(MeshCluster mesh) throws Exception {
    for (int i = 0; i < 10; i++) {
      assertThat(buy(mesh, "tea", "X-Canary", "always")).isEqualTo("canary");
      assertThat(buy(mesh, "tea", "baggage", "x-canary=always")).isEqualTo("canary");
      assertThat(buy(mesh, "beta-tea", "X-Other", "")).isEqualTo("canary");
      assertThat(ask(mesh.client(PRICES).withHeader("x-canary", "always"), "tea"))
          .isEqualTo("canary");
    }
  }

  @Test
  void keyedSplitIsStickyWhenCanaryShareGrows(MeshCluster mesh) throws Exception {
    Map<String, String> before = byCustomer(mesh);
    assertThat(byCustomer(mesh)).isEqualTo(before);
    // Expect 30% of 200 customers, within five standard deviations.
    assertThat(before.values().stream().filter("canary"::equals)).hasSizeBetween(28, 92);

    change(
        mesh.node(0),
        "routes = [{ split { canary = 60, stable = 40 }, key = \"header:x-customer\" }]");
    Map<String, String> after = byCustomer(mesh);
    before.forEach(
        (customer, by) -> {
          if (by.equals("canary")) {
            assertThat(after).containsEntry(customer, "canary");
          }
        });
    assertThat(after.values().stream().filter("canary"::equals)).hasSizeBetween(85, 155);
  }

  @Test
  void sessionSticksToInstanceUntilItDrains(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "routes = []");
    ServiceClient<Prices> session = mesh.client(PRICES).inSession("");
    String by = ask(session, "tea");
    int index = by.equals("stable") ? 1 : 2;
    assertThat(countByTrack(session, 50)).containsOnlyKeys(by);
    mesh.node(index).weight("prices", 0).toCompletableFuture().get(20, SECONDS);
    assertThat(countByTrack(session, 20)).containsOnlyKeys(by);
    assertThat(countByTrack(mesh.client(PRICES).inSession(session.session()), 20))
        .containsOnlyKeys(by);

    CompletionStage<?> drained = mesh.node(index).drain();
    String other = by.equals("stable") ? "canary" : "stable";
    String last = by;
    while (!drained.toCompletableFuture().isDone()) {
      String current = ask(session, "tea");
      // The session moves once, when the draining instance rejects a call, and never moves back.
      assertThat(current).isIn(last, other);
      last = current;
    }
    mesh.start();
    mesh.awaitVisible("prices", 2);
    assertThat(countByTrack(session, 50)).containsOnlyKeys(other);
  }

  @Test
  void httpSessionSticksToInstance(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "routes = [], session { cookie = price, header = Mesh-Session }");
    HttpResponse<String> sessionResponse = price(mesh, "X-Other", "");
    String token = sessionResponse.headers().firstValue("Mesh-Session").orElseThrow();
    assertThat(sessionResponse.headers().firstValue("Set-Cookie"))
        .contains("price=" + token + "; Path=/; HttpOnly; SameSite=Lax");
    int moves = 0;
    for (int i = 0; i < 40; i++) {
      HttpResponse<String> next =
          i % 2 == 0
              ? price(mesh, "mesh-session", token)
              : price(mesh, "Cookie", "a=b; price=" + token);
      if (next.headers().firstValue("Mesh-Session").isPresent()) {
        // On a busy machine, an instance may be unresponsive for so long that the session moves to
        // another instance.
        moves++;
        sessionResponse = next;
        token = next.headers().firstValue("Mesh-Session").orElseThrow();
      }
      assertThat(next.body()).isEqualTo(sessionResponse.body());
    }
    assertThat(moves).isLessThan(3);
    assertThat(price(mesh, "Mesh-Session", "forged").headers().firstValue("Mesh-Session"))
        .isPresent();
  }

  private HttpResponse<String> price(MeshCluster mesh, String... header) throws Exception {
    return post(mesh, "/prices/price", "tea", header);
  }

  @Test
  void faultsAreInjectedByHeaderOrPolicy(MeshCluster mesh) throws Exception {
    assertThat(buy(mesh, "tea", "Mesh-Fault", "stock=refuse, prices/price=refuse"))
        .contains("MESH-DEADLINE");
    HttpResponse<String> rejected = price(mesh, "Mesh-Fault", "prices=refuse");
    assertThat(rejected.statusCode()).isEqualTo(503);
    assertThat(rejected.body()).contains("MESH-INJECTED", "Fault injection rejected");
    assertThat(price(mesh, "Mesh-Fault", "prices=250ms", "Mesh-Deadline", "100ms").body())
        .contains("MESH-DEADLINE", "\"started\":\"no\"");
    assertThat(price(mesh, "Mesh-Fault", "prices=1ms").statusCode()).isEqualTo(200);
    assertThat(price(mesh, "Mesh-Fault", "prices=perhaps").body()).contains("MESH-BAD-REQUEST");

    change(
        mesh.node(0),
        "faults = [{ when { \"argument:item\" = cake }, refuse = on }, { share = 0, refuse = on"
            + " }]");
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> ask(mesh.client(PRICES), "cake"))
        .withCauseInstanceOf(Overloaded.class)
        .withMessageContaining("MESH-INJECTED");
    assertThat(countByTrack(mesh, 20)).isNotEmpty();
  }

  @Test
  void mirroringReportsDifferencesBetweenReplies(MeshCluster mesh) throws Exception {
    String stable = "idempotent = on, routes = [{ to = stable }], mirror = ";
    change(mesh.node(0), stable + "[{ to = canary }]");
    assertThat(countByTrack(mesh, 10)).containsOnlyKeys("stable");
    awaitMetric(mesh, "different", 10);
    assertThat(adminGet(mesh, "/mesh/v1/services/prices/mirrored").replaceAll("\\s", ""))
        .contains("\"differences\":[\"by:\\\"stable\\\"/\\\"canary\\\"\"]");

    change(mesh.node(0), stable + "[{ to = canary, ignore = by }]");
    assertThat(countByTrack(mesh, 5)).containsOnlyKeys("stable");
    awaitMetric(mesh, "same", 5);
    change(mesh.node(0), stable + "[{ to = \"track:none\" }]");
    assertThat(countByTrack(mesh, 5)).containsOnlyKeys("stable");
    awaitMetric(mesh, "failed", 5);
    assertThat(adminGet(mesh, "/mesh/v1/services/prices/mirrored")).contains("MESH-NO-ROUTE");

    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> change(mesh.node(0), "mirror = [{ to = canary }]"))
        .withMessageContaining("non-idempotent operations twice: price");
  }

  @Test
  void nodeCanUseQuotaThatOtherNodesLeaveUnused(MeshCluster mesh) throws Exception {
    change(mesh.node(0), "routes = [], throttle.quota = [{ name = all, rate = 60, burst = 1 }]");
    // Splitting the quota evenly among the three nodes would give each node only 20 calls per
    // second.
    await().atMost(20, SECONDS).until(() -> quotaShare(mesh) > 40);
    HttpResponse<String> rejected =
        await()
            .atMost(20, SECONDS)
            .until(
                () -> {
                  sendBurst(mesh);
                  return price(mesh, "X-Other", "");
                },
                response -> response.statusCode() == 429);
    assertThat(rejected.body()).contains("60 calls per second", "throttle.quota.all");
    assertThat(rejected.headers().firstValue("RateLimit"))
        .contains("\"throttle.quota.all\";r=0;t=1");
  }

  @Test
  void ingressRouteCanHaveDedicatedLimit(MeshCluster mesh) throws Exception {
    String limit = "[{ name = ingress, when { route = \"%\" }, key = client, rate = 1 }]";
    String limits = "routes = [], throttle.limits = " + limit;
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> change(mesh.node(0), limits.replace("%", "POST /prices/pric")))
        .withMessageContaining("Did you mean POST /prices/price?");
    change(mesh.node(0), limits.replace("%", "POST /prices/price"));
    HttpResponse<String> rejected =
        await()
            .atMost(20, SECONDS)
            .until(() -> price(mesh, "X-Other", ""), response -> response.statusCode() == 429);
    assertThat(rejected.body()).contains("of 1 calls per second", "throttle.limits.ingress");
    assertThat(rejected.headers().firstValue("RateLimit"))
        .contains("\"throttle.limits.ingress\";r=0;t=1");
    assertThat(countByTrack(mesh, 20)).isNotEmpty();
    assertThat(adminGet(mesh, "/metrics"))
        .containsPattern("mesh_caller_refused_total\\{limit=\"throttle.limits.ingress\".* [1-9]");
    assertThat(adminGet(mesh, "/mesh/v1/services/prices")).contains("throttle.limits.ingress");
  }

  @Test
  void serviceSideLimitAppliesToAllCallers(MeshCluster mesh) throws Exception {
    String limit = "{ name = served, at = service, when { group = \"rack:r1\" }, rate = 1 }";
    mesh.nodes().forEach(node -> change(node, "routes = [], throttle.limits = [" + limit + "]"));
    HttpResponse<String> rejected =
        await()
            .atMost(20, SECONDS)
            .until(
                () -> {
                  // Each of the two serving nodes admits one call per second. Send extra calls to
                  // exhaust both limits.
                  var unused =
                      mesh.node(1)
                          .asService()
                          .client(PRICES)
                          .<Quote>ask(replyTo -> new Price("tea", replyTo));
                  return price(mesh, "X-Other", "");
                },
                response -> response.statusCode() == 429);
    assertThat(rejected.body())
        .contains("serving node's limit of 1 calls per second", "throttle.limits.served");
    assertThat(rejected.body()).contains("{\"name\":\"throttle.limits.served\",\"value\":1}");
    assertThat(rejected.headers().firstValue("Retry-After")).contains("1");
    assertThat(rejected.headers().firstValue("RateLimit-Policy"))
        .contains("\"throttle.limits.served\";q=1;w=1");
    assertThat(rejected.headers().firstValue("RateLimit"))
        .contains("\"throttle.limits.served\";r=0;t=1");
    assertThat(adminGet(mesh, "/metrics"))
        .as("callers do not enforce a service-side limit")
        .doesNotContain("throttle.limits.served");
    JsonNode limits =
        new JsonMapper().readTree(adminGet(mesh, "/mesh/v1/services/prices")).path("limits");
    assertThat(limits)
        .filteredOn(each -> each.path("limit").asText().equals("throttle.limits.served"))
        .extracting(each -> each.path("value").asInt())
        .containsExactly(1, 1);
  }

  private double quotaShare(MeshCluster mesh) throws Exception {
    sendBurst(mesh);
    JsonNode page = new JsonMapper().readTree(adminGet(mesh, "/mesh/v1/services/prices"));
    return page.path("quotas").path(0).path("share").asDouble();
  }

  private static void sendBurst(MeshCluster mesh) {
    for (int i = 0; i < 50; i++) {
      var unused = mesh.client(PRICES).<Quote>ask(replyTo -> new Price("tea", replyTo));
    }
  }

  private String post(MeshCluster mesh, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    HttpRequest request = HttpRequest.newBuilder(uri).POST(BodyPublishers.noBody()).build();
    return http.sendAsync(request, BodyHandlers.ofString()).get(20, SECONDS).body();
  }

  private void awaitMetric(MeshCluster mesh, String result, int count) {
    String line =
        "mesh_mirrored_total{result=\"" + result + "\",service=\"prices\"} " + count + ".0";
    await().atMost(20, SECONDS).until(() -> adminGet(mesh, "/metrics").contains(line));
  }

  private String adminGet(MeshCluster mesh, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    return http.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .get(20, SECONDS)
        .body();
  }

  @Test
  void callRoutedToEmptyGroupFailsAndNamesRule(MeshCluster mesh) {
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> ask(mesh.client(PRICES), "nothing"))
        .withMessageContaining("routes[2] restricts the call to [track:none]")
        .withCauseInstanceOf(NoRoute.class)
        .satisfies(
            failed -> {
              NoRoute failure = (NoRoute) requireNonNull(failed.getCause());
              Decision decision = failure.detail().decision().orElseThrow();
              assertThat(decision.because()).startsWith("routes[2]");
              assertThat(decision.candidates())
                  .hasSize(2)
                  .allMatch(each -> each.endsWith("excluded by a routing rule"));
            });
  }

  @Test
  void explainRequestReportsRouteWithoutSendingCall(MeshCluster mesh) throws Exception {
    String canary = mesh.node(2).name() + "/0";
    JsonNode explanation =
        new JsonMapper()
            .readTree(post(mesh, "/prices/price", "beta-tea", "X-Mesh-Explain", "1").body());
    assertThat(explanation.path("picked").asText()).isEqualTo(canary);
    assertThat(explanation.path("because").asText()).startsWith("routes[1]");
    assertThat(explanation.path("candidates")).hasSize(2);
    assertThat(explanation.path("retries").asText()).contains("never after it may have started");

    String query = "?operation=price&argument:item=tea&header:x-canary=always";
    URI explainUri =
        URI.create(
            "http://127.0.0.1:"
                + mesh.node(0).adminPort()
                + "/mesh/v1/services/prices/explain"
                + query);
    String response =
        http.sendAsync(HttpRequest.newBuilder(explainUri).build(), BodyHandlers.ofString())
            .get(20, SECONDS)
            .body();
    assertThat(new JsonMapper().readTree(response).path("picked").asText()).isEqualTo(canary);
    assertThat(response).contains("routes[0]", "excluded by a routing rule");
  }

  private static Map<String, String> byCustomer(MeshCluster mesh) throws Exception {
    Map<String, String> served = new HashMap<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      String customer = "customer-" + i;
      ServiceClient<Prices> client = mesh.client(PRICES).withHeader("x-customer", customer);
      served.put(customer, ask(client, "tea"));
    }
    return served;
  }

  private static Map<String, Integer> countByTrack(MeshCluster mesh, int calls) throws Exception {
    return countByTrack(mesh.client(PRICES), calls);
  }

  private static Map<String, Integer> countByTrack(ServiceClient<Prices> client, int calls)
      throws Exception {
    Map<String, Integer> served = new TreeMap<>();
    for (int i = 0; i < calls; i++) {
      served.merge(ask(client, "tea"), 1, Integer::sum);
    }
    return served;
  }

  private static String ask(ServiceClient<Prices> client, String item) throws Exception {
    return client
        .<Quote>ask(replyTo -> new Price(item, replyTo))
        .toCompletableFuture()
        .get(20, SECONDS)
        .by();
  }

  private String buy(MeshCluster mesh, String item, String... header) throws Exception {
    HttpResponse<String> response = post(mesh, "/shop/buy", item, header);
    return response.body().replaceAll("\\{\"by\":\"(.*)\"}", "$1");
  }

  private HttpResponse<String> post(MeshCluster mesh, String path, String item, String... header)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(path))
            .headers(header)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"item\":\"" + item + "\"}"))
            .build();
    return http.sendAsync(request, BodyHandlers.ofString()).get(20, SECONDS);
  }

  private static void change(MeshNode node, String policy) {
    Findings findings = new Findings();
    node.policies().overlay(Map.of("prices", ConfigFactory.parseString(policy)), findings);
    findings.throwIfAny();
  }
}
