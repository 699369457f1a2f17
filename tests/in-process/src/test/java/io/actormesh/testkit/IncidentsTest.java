package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;
import static org.junit.jupiter.api.parallel.ResourceAccessMode.READ;
import static org.junit.jupiter.api.parallel.ResourceLockTarget.CHILDREN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.OpenSsl;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Causes production incidents, and verifies that the mesh check reports each as one finding. */
@Tag("extended")
@Execution(CONCURRENT)
@ResourceLock(value = "cpu", mode = READ, target = CHILDREN)
class IncidentsTest {

  sealed interface Command {}

  record Work(String key, ActorRef<String> replyTo) implements Command {}

  private static final ServiceContract<Command> SHOP = ServiceContract.of("shop", Command.class);
  private static final ServiceContract<Command> CHECKOUT =
      ServiceContract.of("checkout", Command.class);
  private static final ServiceContract<Command> PAYMENTS =
      ServiceContract.of("payments", Command.class);

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger calls = new AtomicInteger();

  @AfterEach
  void stopLoad() {
    load.shutdownNow();
  }

  private static Behavior<Command> replying(Duration delay) {
    return Behaviors.receive(
        (context, command) -> {
          context.scheduleOnce(delay, ((Work) command).replyTo(), "done");
          return Behaviors.same();
        });
  }

  private static Behavior<Command> calling(ServiceClient<Command> next) {
    return Behaviors.receiveMessage(
        command -> {
          Work work = (Work) command;
          MeshReplies.reply(
              work.replyTo(),
              next.onBehalfOf(work.replyTo())
                  .<String>ask(replyTo -> new Work(work.key(), replyTo)));
          return Behaviors.same();
        });
  }

  /** Hosts the two services through which calls reach {@link #PAYMENTS}. */
  private static MeshNodeBuilder hostCallers(MeshNodeBuilder node) {
    return node.hostWith(SHOP, clients -> calling(clients.client(CHECKOUT)))
        .hostWith(CHECKOUT, clients -> calling(clients.client(PAYMENTS)));
  }

  private void callEvery(int millis, ServiceClient<Command> client, IntFunction<String> keys) {
    var unused =
        load.scheduleAtFixedRate(
            () -> {
              String key = keys.apply(calls.incrementAndGet());
              var ignored = client.<String>ask(replyTo -> new Work(key, replyTo));
            },
            0,
            millis,
            TimeUnit.MILLISECONDS);
  }

  private static String get(MeshNode node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + path);
    return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
  }

  private static JsonNode admin(MeshNode node, String path) throws Exception {
    return new ObjectMapper().readTree(get(node, "/mesh/v1/" + path));
  }

  /** Returns the findings that make {@code meshctl check} fail. */
  private static List<String> problems(MeshNode node) throws Exception {
    return admin(node, "check")
        .path("findings")
        .valueStream()
        .filter(finding -> !finding.path("severity").asText().equals("info"))
        .map(
            finding ->
                Stream.of("code", "about", "explanation", "fix")
                    .map(field -> finding.path(field).asText())
                    .collect(Collectors.joining(" | ")))
        // A busy test machine can pause the JVM or starve its threads.
        .filter(finding -> !finding.matches("CHECK-WARNING .*(JVM|starved).*"))
        .toList();
  }

  private static void awaitOnlyProblem(MeshNode node, String start, String... parts) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(problems(node)).singleElement(STRING).startsWith(start).contains(parts));
  }

  @Tag("full")
  @Test
  void missingAccessRuleOnOneNodeIsTheCauseOfDeniedCalls() throws Exception {
    String current =
        "actormesh.services.payments.access { default = deny, rules = [{ allow = [\"service:checkout\"] }] }";
    String outdated = "actormesh.services.payments.access.default = deny";
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(2)
            .each(
                (node, index) ->
                    hostCallers(node)
                        .host(PAYMENTS, () -> replying(Duration.ZERO))
                        .config(ConfigFactory.parseString(index == 0 ? current : outdated)))
            .start()) {
      mesh.nodes().forEach(node -> callEvery(80, node.asService().client(SHOP), call -> "any"));

      awaitOnlyProblem(
          mesh.node(0),
          "CHECK-CONFIGURATION | service payments",
          "MESH-FORBIDDEN",
          "Affected callers: checkout, shop",
          "access.rules (" + mesh.node(0).name() + " | " + mesh.node(1).name() + ")");
      assertThat(
              admin(mesh.node(1), "policies/payments/differences")
                  .path("differences")
                  .findValuesAsText("value"))
          .satisfiesExactly(
              value -> assertThat(value).contains("service:checkout"),
              value -> assertThat(value).isEqualTo("(default)"));
    }
  }

  @Test
  void lastServiceOfAChainIsTheCauseOfItsCallersTimeouts() throws Exception {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(2)
            .config("actormesh.services.shop.deadline = 1 s")
            .each(
                (node, index) ->
                    hostCallers(node).host(PAYMENTS, () -> replying(Duration.ofSeconds(3))))
            .start()) {
      callEvery(40, mesh.client(SHOP), call -> "any");

      awaitOnlyProblem(
          mesh.node(1),
          "CHECK-FAILURES | service payments",
          "MESH-DEADLINE",
          "Affected callers: checkout, shop");
      JsonNode failures = admin(mesh.node(1), "failures");
      assertThat(failures.findValuesAsText("phase")).contains("running");
      assertThat(failures.toString()).doesNotContainPattern("score [0-9.]+E");
    }
  }

  @Tag("full")
  @Test
  void serviceThatNoNodeHostsIsTheCauseOfItsCallersFailures() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config("actormesh.services.shop.deadline = 1 s")
            .each((node, index) -> hostCallers(node))
            .start()) {
      callEvery(40, mesh.client(SHOP), call -> "any");

      awaitOnlyProblem(
          mesh.node(0),
          "CHECK-NO-ENDPOINT | service payments",
          "Affected callers: checkout, shop",
          "Start a node that hosts payments");
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {1, 15})
  void hotKeyIsNamedAndNoDrainIsAdvised(int deadlineSeconds) {
    Supplier<Behavior<Command>> slowForHotKey =
        () ->
            Behaviors.receiveMessage(
                command -> {
                  Work work = (Work) command;
                  LockSupport.parkNanos(
                      Duration.ofMillis(work.key().equals("hot") ? 100 : 0).toNanos());
                  work.replyTo().tell("done");
                  return Behaviors.same();
                });
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(
                "actormesh.services.payments { execution = blocking, deadline = "
                    + deadlineSeconds
                    + " s }")
            .each(
                (node, index) ->
                    node.host(PAYMENTS, Placement.keyed("key"), key -> slowForHotKey.get()))
            .start()) {
      callEvery(20, mesh.client(PAYMENTS), call -> call % 5 == 0 ? "key-" + call % 100 : "hot");

      awaitOnlyProblem(
          mesh.node(0),
          "CHECK-CAPACITY",
          "calls to payments are",
          "key 'hot' of payments",
          "a drain do not help");
    }
  }

  @Tag("full")
  @Test
  void retriesCountAsAttemptsButNotAsCalls() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                "actormesh.services.payments { idempotent = true, retry.failures = on, ejection.enabled = off }")
            .each(
                (node, index) ->
                    node.host(
                        PAYMENTS,
                        () ->
                            Behaviors.receiveMessage(
                                command -> {
                                  ActorRef<String> replyTo = ((Work) command).replyTo();
                                  if (MeshRequest.of(replyTo).context().orElseThrow().attempt()
                                      == 1) {
                                    throw new IllegalStateException("The first attempt fails");
                                  }
                                  replyTo.tell("done");
                                  return Behaviors.same();
                                })))
            .start()) {
      callEvery(200, mesh.client(PAYMENTS), call -> "any");

      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                JsonNode rates = admin(mesh.node(0), "top").at("/rows/0/calls");
                assertThat(rates.path("callsPerSecond").asDouble()).isPositive();
                assertThat(rates.path("attemptsPerSecond").asDouble())
                    .isCloseTo(2 * rates.path("callsPerSecond").asDouble(), withinPercentage(10));
                assertThat(rates.path("failuresPerSecond").asDouble()).isZero();
              });
    }
  }

  @Tag("full")
  @Test
  void crashedNodeIsNamedAfterItsRemoval() {
    try (MeshCluster mesh = MeshCluster.builder().nodes(3).start()) {
      MeshNode crashed = mesh.node(2);

      mesh.kill(crashed);

      awaitOnlyProblem(
          mesh.node(0), "CHECK-LOST | node " + crashed.name(), "removed without a drain");
    }
  }

  @Tag("full")
  @Test
  void crashOfTheOnlyHostIsTheCauseOfAServiceWithoutInstances() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            .each(
                (node, index) -> {
                  if (index == 2) {
                    node.host(PAYMENTS, () -> replying(Duration.ZERO));
                  } else {
                    hostCallers(node);
                  }
                })
            .start()) {
      MeshNode crashed = mesh.node(2);
      callEvery(40, mesh.node(0).asService().client(SHOP), call -> "any");

      mesh.kill(crashed);

      awaitOnlyProblem(
          mesh.node(0),
          "CHECK-LOST | node " + crashed.name(),
          "Affected callers: checkout, shop",
          "No other node hosts payments");
    }
  }

  @Tag("full")
  @Test
  void nodesWithDifferentMembershipSettingsAreReported() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(2)
            .each(
                (node, index) ->
                    node.config(
                        ConfigFactory.parseString(
                            "actormesh.cluster.max-frame-size = " + (256 + index) + " KiB")))
            .start()) {
      String nodes = mesh.node(0).name() + " | " + mesh.node(1).name();

      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(admin(mesh.node(0), "check").findValuesAsText("explanation"))
                      .containsOnlyOnce(
                          "The configuration differs between nodes: cluster.max-frame-size ("
                              + nodes
                              + ")."));
    }
  }

  @Tag("full")
  @Test
  void everyExpiringCertificateHasAFindingAndAGauge(@TempDir Path folder) throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("root");
    openssl.nearlyExpired("root", "ca", "basicConstraints=critical,CA:TRUE");
    openssl.signed("ca", "node", "/CN=node", "subjectAltName=IP:127.0.0.1");
    String settings =
        "actormesh.cluster.tls { enabled = on, key-file = \"%s\", certificate-file = \"%s\", authority-file = \"%s\" }"
            .formatted(openssl.file("node.key"), openssl.file("node.pem"), openssl.file("ca.pem"));
    try (MeshCluster mesh = MeshCluster.builder().nodes(2).config(settings).start()) {
      awaitOnlyProblem(
          mesh.node(0),
          "CHECK-CERTIFICATES",
          mesh.node(0).name(),
          mesh.node(1).name(),
          "cluster CA certificate expires",
          "in 3 days");
      assertThat(get(mesh.node(0), "/metrics"))
          .contains(
              "mesh_certificate_expiry_seconds{certificate=\"cluster CA\"}",
              "mesh_certificate_expiry_seconds{certificate=\"cluster and link\"}");
    }
  }

  @Tag("full")
  @Test
  @ResourceLock("cpu") // Other meshes would delay the drains until they time out.
  void rollingUpdateUnderLoadGivesNoProblem() throws Exception {
    ExecutorService operator = Executors.newSingleThreadExecutor();
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            // The shipped default. A busy machine can exceed the test kit's shorter timeout.
            .config("actormesh.drain.patience = 20 s")
            .environment(index -> Map.of("MESH_VERSION", index < 3 ? "1.0.0" : "1.1.0"))
            .each(
                (node, index) ->
                    node.config(
                            ConfigFactory.parseString(
                                "actormesh.services.shop.max-attempts = " + (index < 3 ? 3 : 4)))
                        .hostWith(SHOP, clients -> calling(clients.client(CHECKOUT)))
                        .hostWith(
                            CHECKOUT,
                            Placement.single(),
                            clients -> calling(clients.client(PAYMENTS)))
                        .host(PAYMENTS, Placement.keyed("key"), key -> replying(Duration.ZERO)))
            .start()) {
      List<MeshNode> old = mesh.nodes();
      MeshNode observer = mesh.start();
      callEvery(40, observer.asService().client(SHOP), call -> "key-" + call % 50);

      Future<?> update =
          operator.submit(
              () -> {
                mesh.drain(old.get(0));
                mesh.start();
                mesh.drain(old.get(1));
                mesh.drain(old.get(2));
              });

      List<String> seen = new ArrayList<>();
      await()
          .atMost(150, TimeUnit.SECONDS)
          .pollInSameThread()
          .until(
              () -> {
                boolean done = update.isDone();
                seen.addAll(problems(observer));
                return done;
              });
      update.get();
      assertThat(seen).isEmpty();
    } finally {
      operator.shutdownNow();
    }
  }
}
