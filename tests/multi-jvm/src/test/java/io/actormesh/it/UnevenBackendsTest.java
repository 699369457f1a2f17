package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests load balancing across JVMs with different latencies and failure rates. */
@JvmMeshTest(Backend.class)
@Tag("extended")
@StartsJvms
class UnevenBackendsTest {

  private static final int CALLERS = 12;
  private static final int KEYS = 400;
  private static final Duration SETTLING_TIME = Duration.ofSeconds(2);
  private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(3);

  private static final String SETTINGS =
      """
      actormesh.services {
        plain { balance.algorithm = round-robin, ejection.enabled = off }
        keyed.balance { algorithm = ring-hash, key = "argument:key" }
        tabled.balance { algorithm = maglev, key = "argument:key" }
      }
      """;

  private static MeshNode driver;

  @BeforeAll
  static void start(JvmMesh mesh) {
    var unused =
        Driver.start(
            mesh, node(mesh, "quick", "a"), node(mesh, "slow", "b"), node(mesh, "deaf", "b"));
    driver = join(mesh, "");
  }

  @AfterAll
  static void stop() throws Exception {
    Driver.kill(driver);
  }

  /**
   * Returns a builder for a node with two instances, so that there are enough endpoints for
   * zone-aware routing.
   */
  private static JvmNodeBuilder node(JvmMesh mesh, String name, String zone) {
    return mesh.node(name).env("MESH_ZONE", zone).jvm("-Dactormesh.services.backend.instances=2");
  }

  private static MeshNode join(JvmMesh mesh, String zone) {
    return Driver.start(
        mesh,
        Backend.builder(Driver.NAME),
        "none",
        ConfigFactory.parseString("actormesh.node.zone = \"" + zone + "\"")
            .withFallback(ConfigFactory.parseString(SETTINGS))
            .withFallback(ConfigFactory.load("it")));
  }

  @Test
  void slowNodeAndFailingNodeLoseTraffic() throws Exception {
    Map<String, Integer> delays = Map.of("quick", 50, "slow", 500, "deaf", Backend.UNHANDLED);
    Map<String, Double> shares = shares(Backend.CONTRACT, delays, driver);
    Map<String, Double> plain = shares(Backend.PLAIN, delays, driver);
    System.out.println(
        "RESULT shares with the default balancer " + shares + ", with round robin " + plain);
    // These bounds are loose, because a busy machine also slows the fast node. DefaultBalancerTest
    // checks the tighter bounds of 5% and 2% in virtual time.
    assertThat(shares.get("slow")).isLessThanOrEqualTo(0.15);
    assertThat(shares.get("deaf")).isLessThanOrEqualTo(0.06);
    assertThat(plain.get("deaf"))
        .as("share of the failing node with round robin (control)")
        .isGreaterThan(0.2);
  }

  @Tag("full")
  @Test
  void panicModeUsesAllNodesAndEndsOnRecovery() throws Exception {
    int rejects = Backend.UNHANDLED;
    Map<String, Integer> delays = Map.of("quick", rejects, "slow", rejects, "deaf", rejects);
    Map<String, Double> shares = shares(Backend.CONTRACT, delays, driver);
    System.out.println("RESULT shares while all nodes fail " + shares);
    assertThat(shares.values()).as("%s", shares).allMatch(share -> share > 0.1 && share < 0.8);
    assertThat(serviceStats(Backend.CONTRACT.name(), driver).path("panic").asBoolean()).isTrue();
    for (int i = 0; i < 100; i++) {
      assertThat(call(driver.asService().client(Backend.CONTRACT), Map.of()).join()).isTrue();
    }
    assertThat(serviceStats(Backend.CONTRACT.name(), driver).path("panic").asBoolean()).isFalse();
  }

  @Tag("full")
  @Test
  void zoneWithFewerNodesIsNotOverloaded(JvmMesh mesh) throws Exception {
    MeshNode east = join(mesh, "a");
    MeshNode west = join(mesh, "b");
    try {
      Map<String, Integer> delays = Map.of("quick", 20, "slow", 20, "deaf", 20);
      // On a busy machine, a node can stall during a measurement, and then rightly loses traffic.
      Map<String, Double> shares =
          await()
              .atMost(Duration.ofSeconds(40))
              .until(
                  () -> shares(Backend.CONTRACT, delays, east, west),
                  all -> all.values().stream().allMatch(share -> Math.abs(share * 3 - 1) <= 0.15));
      System.out.println("RESULT one node in zone a, two in b, equal callers: " + shares);
    } finally {
      Driver.kill(east);
      Driver.kill(west);
    }
  }

  @Tag("full")
  @Test
  void membershipChangesMoveMinimalKeys(JvmMesh mesh) {
    Map<String, String> ring = owners(Backend.KEYED);
    Map<String, String> table = owners(Backend.MAGLEV);
    JvmNode newNode =
        Driver.start(mesh, mesh.node("more").env("MESH_SERVICES", "keyed,tabled")).get(0);
    await()
        .atMost(Duration.ofSeconds(20))
        .until(
            () ->
                owners(Backend.KEYED).containsValue("more")
                    && owners(Backend.MAGLEV).containsValue("more"));
    Map<String, String> grownRing = owners(Backend.KEYED);
    Map<String, String> grownTable = owners(Backend.MAGLEV);
    newNode.sigterm();
    newNode.awaitEnd(Duration.ofSeconds(60));

    // The fourth node's share of 400 keys has a standard deviation of 0.022, and its share of a
    // ring with 128 points per node adds 0.019. Allow four times the combined deviation.
    assertMoved(ring, grownRing, 0, 4 * Math.hypot(0.022, 0.019));
    // A Maglev table is evenly balanced, but adding a node also moves a few keys between the
    // existing nodes (0.1% on average).
    assertMoved(table, grownTable, KEYS / 100, 4 * 0.022);
    assertThat(owners(Backend.KEYED)).isEqualTo(ring);
    assertThat(owners(Backend.MAGLEV)).isEqualTo(table);
  }

  private static void assertMoved(
      Map<String, String> before, Map<String, String> after, int maxExtraMoves, double tolerance) {
    long moved = before.keySet().stream().filter(k -> !before.get(k).equals(after.get(k))).count();
    long onNewNode = after.values().stream().filter("more"::equals).count();
    System.out.println(
        "RESULT of " + KEYS + " keys, " + moved + " moved; keys on the new node: " + onNewNode);
    assertThat(moved - onNewNode).isBetween(0L, (long) maxExtraMoves);
    assertThat(onNewNode / (double) KEYS).isEqualTo(1 / 4.0, within(tolerance));
  }

  /** Returns the node that serves each key. */
  private static Map<String, String> owners(ServiceContract<Backend.Command> contract) {
    Map<String, String> owners = new TreeMap<>();
    for (int i = 0; i < KEYS; i++) {
      String key = "customer-" + i;
      Backend.Done found =
          driver
              .asService()
              .client(contract)
              .<Backend.Done>ask(r -> new Backend.Find(key, r))
              .join();
      owners.put(key, found.by());
    }
    return owners;
  }

  /** Returns the fraction of calls that each node receives after the balancers have settled. */
  private static Map<String, Double> shares(
      ServiceContract<Backend.Command> contract, Map<String, Integer> delays, MeshNode... callers)
      throws Exception {
    AtomicBoolean stopped = new AtomicBoolean();
    AtomicInteger running = new AtomicInteger(CALLERS);
    for (int i = 0; i < CALLERS; i++) {
      callRepeatedly(
          callers[i % callers.length].asService().client(contract), delays, stopped, running);
    }
    try {
      await().pollDelay(SETTLING_TIME).until(() -> true);
      Map<String, Long> before = calls(contract.name(), callers);
      await().pollDelay(MEASUREMENT_TIME).until(() -> true);
      Map<String, Long> counts = calls(contract.name(), callers);
      before.forEach((node, calls) -> counts.merge(node, -calls, Long::sum));
      double all = counts.values().stream().mapToLong(calls -> calls).sum();
      Map<String, Double> shares = new TreeMap<>();
      counts.forEach((node, calls) -> shares.put(node, Math.round(1000 * calls / all) / 1000.0));
      return shares;
    } finally {
      stopped.set(true);
      await().atMost(Duration.ofSeconds(20)).until(() -> running.get() == 0);
    }
  }

  /**
   * Runs a closed-loop caller, which sends the next call as soon as the previous call completes.
   */
  private static void callRepeatedly(
      ServiceClient<Backend.Command> client,
      Map<String, Integer> delays,
      AtomicBoolean stopped,
      AtomicInteger running) {
    if (stopped.get()) {
      running.decrementAndGet();
      return;
    }
    var unused =
        call(client, delays)
            .thenAcceptAsync(succeeded -> callRepeatedly(client, delays, stopped, running));
  }

  private static CompletableFuture<Boolean> call(
      ServiceClient<Backend.Command> client, Map<String, Integer> delays) {
    return client
        .<Backend.Done>ask(r -> new Backend.Work(delays, r))
        .handle((done, failure) -> failure == null);
  }

  private static Map<String, Long> calls(String service, MeshNode... callers) throws IOException {
    Map<String, Long> calls = new TreeMap<>();
    for (MeshNode caller : callers) {
      for (JsonNode endpoint : serviceStats(service, caller).path("endpoints")) {
        long callCount = endpoint.path("calls").path("calls").asLong();
        calls.merge(endpoint.path("node").asText(), callCount, Long::sum);
      }
    }
    return calls;
  }

  /** Returns the admin API's view of a service, based only on the calls made by the given node. */
  private static JsonNode serviceStats(String service, MeshNode node) throws IOException {
    String path = "/mesh/v1/services/" + service + "?scope=local";
    URI page = URI.create("http://127.0.0.1:" + node.adminPort() + path);
    return new JsonMapper().readTree(Http.get(page));
  }
}
