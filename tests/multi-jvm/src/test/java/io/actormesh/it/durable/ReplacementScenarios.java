package io.actormesh.it.durable;

import static io.actormesh.it.durable.Deployments.NO_BOUND;
import static io.actormesh.it.durable.Deployments.awaitRecovery;
import static io.actormesh.it.durable.Deployments.awaitStart;
import static io.actormesh.it.durable.Deployments.awaitStartAfterWait;
import static io.actormesh.it.durable.Deployments.incrementTo;
import static io.actormesh.it.durable.Deployments.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.durable.StrayMesh.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The scenarios of docs/operations/failure-detection.md#two-nodes-and-postgresql in which new nodes
 * replace all members.
 */
final class ReplacementScenarios {

  private final Deployments deployments;
  private final StrayMesh mesh;
  private final ShopDatabase database;
  private final String url;

  ReplacementScenarios(Deployments deployments, ShopDatabase database) {
    this.deployments = deployments;
    this.database = database;
    mesh = deployments.mesh;
    url = database.url();
  }

  private List<Node> found(int count, String... options) throws IOException {
    List<Node> nodes = deployments.start(count, url, options);
    awaitStart("Empty database", nodes);
    incrementTo(1, nodes);
    return nodes;
  }

  void reboot() throws IOException {
    List<Node> former = found(2, NO_BOUND);
    deployments.powerOff(former);

    List<Node> nodes = deployments.restart(former, url, NO_BOUND);
    awaitStart("Reboot", nodes);
    incrementTo(2, nodes);
    mesh.assertOneSingleton();
  }

  void blueGreen() throws IOException {
    List<Node> blue = found(2);
    List<Node> green =
        deployments.startApartFrom(blue, url, "-Dactormesh.discovery.outsider=successor");
    awaitOutsiders(green, blue);
    incrementTo(2, blue);

    deployments.drain(blue);
    awaitRecovery("Blue-green, from the exit of blue", green);
    reportGap("Blue-green");
    incrementTo(3, green);

    List<Node> undeclared = deployments.startApartFrom(green, url);
    awaitOutsiders(undeclared, green);
    deployments.drain(green);
    // This exceeds every wait that precedes a takeover from members that have left.
    assertUnready(undeclared, Duration.ofSeconds(45));
    mesh.assertOneSingleton();
  }

  private static void awaitOutsiders(List<Node> outsiders, List<Node> members) {
    outsiders.forEach(node -> node.awaitReadiness(503, members.get(0).address()));
    // A node counts as an outsider only after it has seen the members alive for 5 s.
    assertUnready(outsiders, Duration.ofSeconds(10));
  }

  private static void assertUnready(List<Node> nodes, Duration duration) {
    Runnable unready =
        () -> {
          for (Node node : nodes) {
            assertThat(node.admin("/health/ready")).startsWith("503 ");
            assertThat(node.process().output()).doesNotContain("TICK");
          }
        };
    StrayMesh.patiently("unready nodes").failFast(unready::run).during(duration).until(() -> true);
  }

  /** Cuts the zone of both nodes off from the database and from their replacements. */
  void zone() throws IOException {
    List<Node> zone = found(2);
    zone.forEach(node -> mesh.network.cutServer(node.machine(), database.server().port()));
    long cut = System.nanoTime();

    List<Node> replacements = deployments.startApartFrom(zone, url);
    awaitStartAfterWait("Isolated zone", replacements, zone);
    incrementTo(2, replacements);
    reportStop("Isolated zone", cut);

    mesh.network.heal();
    zone.forEach(node -> assertThat(node.process().awaitExit().exitCode()).isEqualTo(255));
    incrementTo(3, replacements);
    mesh.assertOneSingleton();
  }

  void killedReplacement() throws IOException {
    List<Node> lone = found(1, NO_BOUND);
    deployments.powerOff(lone);
    Node waiting = deployments.start(1, url, NO_BOUND).get(0);
    waiting.awaitReadiness(200, lone.get(0).address(), "until");
    deployments.powerOff(List.of(waiting));
    assertThat(waiting.process().output()).doesNotContain("TICK");

    List<Node> nodes = deployments.start(1, url, NO_BOUND);
    awaitStart("Lone node and its replacement killed", nodes);
    incrementTo(2, nodes);
    mesh.assertOneSingleton();
  }

  /**
   * Restarts the database of a lone node, and then replaces that node with the previous release.
   */
  void loneNode(String[] release) throws IOException {
    mesh.useCleartext();
    List<Node> nodes = found(1);
    Node lone = nodes.get(0);

    database.server().shutDown();
    lone.awaitTicks(25);
    database.server().startProcess();
    awaitRecovery("Database restart of 5 s under a lone node, from the server's start", nodes);
    incrementTo(2, nodes);
    lone.awaitTicks(100);
    assertThat(mesh.singletons()).hasSize(1);

    mesh.network.unplug(lone.machine());
    long cut = System.nanoTime();
    List<Node> replacement = deployments.start(1, url, release);
    awaitStart("Lone node replaced by the previous release", replacement);
    incrementTo(3, replacement);
    reportStop("Isolated lone node", cut);
    mesh.assertOneSingleton();
  }

  private void reportStop(String procedure, long cut) {
    List<LongSummaryStatistics> runs = mesh.singletons();
    report(
        procedure + ", from the cut to the singleton's stop",
        runs.get(runs.size() - 2).getMax() - cut);
    reportGap(procedure);
  }

  private void reportGap(String procedure) {
    List<LongSummaryStatistics> runs = mesh.singletons();
    report(
        procedure + ", without a singleton",
        runs.get(runs.size() - 1).getMin() - runs.get(runs.size() - 2).getMax());
  }
}
