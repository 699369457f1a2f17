package io.actormesh.it.durable;

import static io.actormesh.it.durable.StrayMesh.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.durable.StrayMesh.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Successive groups of nodes in a {@link StrayMesh}. No two nodes ever have the same address. */
final class Deployments {

  private static final int MACHINES = 7;

  final StrayMesh mesh;

  private int nextMachine;

  Deployments(Path folder) {
    mesh = new StrayMesh(folder, MACHINES);
  }

  /** Starts nodes together, with new names and empty directories. */
  List<Node> start(int count, String url, String... options) throws IOException {
    List<Node> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(mesh.start(nextMachine++, url, options));
    }
    return nodes;
  }

  /** Starts nodes that exchange no packets with the given nodes. */
  List<Node> startApartFrom(List<Node> others, int count, String url, String... options)
      throws IOException {
    int[] machines = others.stream().mapToInt(Node::machine).toArray();
    for (int i = 0; i < count; i++) {
      mesh.isolate(nextMachine + i, machines);
    }
    return start(count, url, options);
  }

  /** Starts nodes with the names and directories of former nodes. */
  List<Node> restart(List<Node> former, String url, String... options) throws IOException {
    List<Node> nodes = new ArrayList<>();
    for (Node node : former) {
      nodes.add(mesh.start(nextMachine++, node.machine(), url, options));
    }
    return nodes;
  }

  /** Drains nodes concurrently, and makes their addresses silent. */
  void drain(List<Node> nodes) {
    nodes.forEach(node -> node.process().signal("TERM"));
    for (Node node : nodes) {
      assertThat(node.process().awaitExit().exitCode()).isEqualTo(143);
      mesh.network.unplug(node.machine());
    }
  }

  /** Kills nodes like a power failure, which closes no connection. */
  void powerOff(List<Node> nodes) {
    nodes.forEach(node -> mesh.network.unplug(node.machine()));
    nodes.forEach(node -> node.process().kill());
  }

  /**
   * Waits until nodes that have just been started form one mesh, and prints the time until their
   * writes succeeded. The time until the admin port opens is that of the JVM's start.
   */
  static void awaitStart(String procedure, List<Node> nodes) {
    awaitStart(procedure, nodes, () -> {});
  }

  private static void awaitStart(String procedure, List<Node> nodes, Runnable whileWaiting) {
    long start = System.nanoTime();
    StrayMesh.patiently("the admin ports")
        .failFast(() -> nodes.stream().anyMatch(node -> !node.process().isAlive()))
        .until(() -> nodes.stream().noneMatch(node -> node.admin("/health/ready").isEmpty()));
    long opened = System.nanoTime();
    whileWaiting.run();
    nodes.forEach(Node::awaitWrites);
    report(procedure + ", from the launch to the admin ports", opened - start);
    report(procedure + ", from the admin ports to writes", System.nanoTime() - opened);
    awaitVoters(nodes);
  }

  /** Like {@link #awaitStart}, for nodes that must first report their wait for silent nodes. */
  static void awaitStartAfterWait(String procedure, List<Node> nodes, List<Node> silent) {
    awaitStart(procedure, nodes, () -> nodes.forEach(node -> awaitWaitFor(silent, node)));
  }

  private static void awaitWaitFor(List<Node> silent, Node node) {
    String[] addresses = silent.stream().map(Node::address).toArray(String[]::new);
    StrayMesh.patiently("the wait of " + node.address())
        .untilAsserted(
            () ->
                assertThat(
                        List.of(
                            node.admin("/health/ready"),
                            node.admin("/mesh/v1/check"),
                            node.process().output()))
                    .allSatisfy(
                        text -> assertThat(text).contains(addresses).containsPattern("until \\d")));
    node.awaitReadiness(200);
    node.awaitPing();
    assertThat(node.hasRunSingleton()).isFalse();
  }

  /** Waits until running nodes form one mesh, and prints the time until their writes succeeded. */
  static void awaitRecovery(String procedure, List<Node> nodes) {
    long start = System.nanoTime();
    nodes.forEach(Node::awaitWrites);
    report(procedure + ", to writes", System.nanoTime() - start);
    awaitVoters(nodes);
  }

  private static void awaitVoters(List<Node> nodes) {
    for (Node node : nodes) {
      node.awaitMembers(nodes.size());
      node.awaitVoter();
    }
    StrayMesh.patiently("the singleton")
        .until(() -> nodes.stream().anyMatch(Node::hasRunSingleton));
  }

  /**
   * Increments a set of counters, and verifies their new value. They differ from the counters of
   * {@link Node#awaitWrites}, whose failed writes may have taken effect.
   */
  static void incrementTo(int value, List<Node> nodes) {
    for (int key = StrayMesh.KEYS; key < 2 * StrayMesh.KEYS; key++) {
      assertThat(nodes.get(key % nodes.size()).add(key)).isEqualTo("200 " + value);
    }
  }
}
