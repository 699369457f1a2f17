package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.discovery.Discovery;
import org.apache.pekko.discovery.ServiceDiscovery;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests nodes that discover each other through a real Consul. Some of the nodes use HTTPS on their
 * admin ports.
 */
@Tag("full")
class ConsulFormationTest {

  private static final int NODES = 5;
  private static final String SETTINGS =
      "discovery { method = consul, name = shop, required-nodes = 5, stable-margin = 1s }\n"
          + "consul.publish = on";

  @TempDir Path folder;
  private final List<MeshNode> nodes = new ArrayList<>();
  private final List<ConsulAgent> agents = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(MeshNode::kill);
    nodes.forEach(
        node -> node.whenTerminated().toCompletableFuture().orTimeout(30, SECONDS).join());
    agents.forEach(ConsulAgent::close);
  }

  @Test
  void concurrentlyStartedNodesFormOneMeshAndSurviveConsulLeaderLoss() throws Exception {
    agents.addAll(ConsulAgent.startCluster(folder));
    ConsulAgent leader = leader();
    List<ConsulAgent> others = agents.stream().filter(each -> each != leader).toList();
    formMesh(others);
    // Lookups read a follower's own state, which cannot catch up while there is no leader.
    eventually().until(() -> resolvedPorts(nodes.get(0)).equals(ingressPorts()));
    String oldLeader = leader.leader();

    long killedNanos = System.nanoTime();
    leader.kill();

    Set<Set<Integer>> lookupResults = new HashSet<>();
    // Keep looking up the nodes during the leader election. Any failed lookup fails the test.
    await()
        .atMost(Duration.ofSeconds(40))
        .until(
            () -> {
              lookupResults.add(resolvedPorts(nodes.get(0)));
              return others.stream().allMatch(each -> hasNewLeader(each, oldLeader));
            });
    System.out.printf(
        Locale.ROOT,
        "RESULT three Consul servers, leader killed: new leader after %.1f s, all lookups"
            + " correct%n",
        (System.nanoTime() - killedNanos) / 1e9);
    assertThat(lookupResults).containsExactly(ingressPorts());
    assertLateNodeJoinsAndLeaves(others);
  }

  @Tag("soak")
  @RepeatedTest(20)
  void concurrentlyStartedNodesAlwaysFormOneMesh() throws Exception {
    agents.add(ConsulAgent.start(folder));
    formMesh(agents);
  }

  private void formMesh(List<ConsulAgent> consulAgents) throws Exception {
    String https = consulAgents.get(0).httpsSettings();
    List<Integer> order = new ArrayList<>(IntStream.range(0, NODES).boxed().toList());
    long seed = System.nanoTime();
    Collections.shuffle(order, new Random(seed));
    order.stream()
        .map(
            i -> start("n" + i, consulAgents.get(i % consulAgents.size()), i % 2 == 0 ? "" : https))
        .toList()
        .forEach(starting -> nodes.add(starting.orTimeout(60, SECONDS).join()));
    for (MeshNode node : nodes) {
      await("order " + seed)
          .atMost(Duration.ofSeconds(20))
          .until(() -> node.services().lookup("probe").size() == NODES);
    }
    FormationTimes.print("Consul (" + consulAgents.size() + " agents)", seed);
    assertHttpsNodeResponds(consulAgents.get(0).caCertificate());
  }

  private void assertHttpsNodeResponds(Path caCertificate) {
    MeshNode node = nodes.stream().filter(each -> each.name().equals("n1")).findAny().orElseThrow();
    String address = "https://127.0.0.1:" + node.adminPort();
    // A GC pause of this JVM's five nodes can outlast the command's timeout for its handshake.
    eventually()
        .untilAsserted(
            () -> {
              assertThat(CommandRun.of(address, "nodes", "--ca", caCertificate.toString()).out())
                  .contains("n0", "n1", "n2", "n3", "n4");
              assertThat(CommandRun.of(address, "nodes").err())
                  .contains("Failed to establish a TLS connection", "--ca");
            });
  }

  private void assertLateNodeJoinsAndLeaves(List<ConsulAgent> others) throws Exception {
    MeshNode late = start("late", others.get(1), "").orTimeout(60, SECONDS).join();
    nodes.add(late);
    assertThat(ConsulNodes.members(late)).hasSize(NODES + 1);
    eventually().until(() -> passing(others.get(0), "probe") == NODES + 1);

    late.drain().toCompletableFuture().orTimeout(30, SECONDS).join();

    eventually().until(() -> others.get(0).instances("shop").size() == NODES);
    assertThat(others.get(1).instances("probe")).hasSize(NODES);
  }

  private ConsulAgent leader() throws Exception {
    for (ConsulAgent each : agents) {
      if (each.isLeader()) {
        return each;
      }
    }
    throw new AssertionError("No Consul server is the leader");
  }

  private static CompletableFuture<MeshNode> start(
      String name, ConsulAgent agent, String extraSettings) {
    return ConsulNodes.builder(name, agent, SETTINGS + "\n" + extraSettings)
        .startAsync()
        .toCompletableFuture();
  }

  private Set<Integer> ingressPorts() {
    Set<Integer> ports = new HashSet<>();
    nodes.forEach(node -> ports.add(node.httpPort().orElseThrow()));
    return ports;
  }

  /** Returns the ingress ports that the node's service discovery resolves. */
  private static Set<Integer> resolvedPorts(MeshNode node) {
    ServiceDiscovery consul = Discovery.get(node.system()).loadServiceDiscovery("actormesh-consul");
    Set<Integer> ports = new HashSet<>();
    consul
        .lookup("probe", Duration.ofSeconds(10))
        .toCompletableFuture()
        .orTimeout(30, SECONDS)
        .join()
        .getAddresses()
        .forEach(target -> ports.add((Integer) target.getPort().orElseThrow()));
    return ports;
  }

  private static int passing(ConsulAgent agent, String service) throws Exception {
    return agent.passingInstances(service).size();
  }

  private static boolean hasNewLeader(ConsulAgent agent, String oldLeader) {
    try {
      String currentLeader = agent.leader();
      return !currentLeader.isEmpty() && !currentLeader.equals(oldLeader);
    } catch (Exception e) {
      return false;
    }
  }

  private static ConditionFactory eventually() {
    return await()
        .atMost(Duration.ofSeconds(40))
        .ignoreExceptions()
        .pollInterval(Duration.ofMillis(50));
  }
}
