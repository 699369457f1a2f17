package io.actormesh.it.durable;

import static io.actormesh.it.durable.Deployments.awaitRecovery;
import static io.actormesh.it.durable.Deployments.awaitStart;
import static io.actormesh.it.durable.Deployments.awaitStartAfterWait;
import static io.actormesh.it.durable.Deployments.incrementTo;
import static io.actormesh.it.durable.StrayMesh.NO_BOUND;
import static io.actormesh.it.durable.StrayMesh.SHORT_BOUND;
import static io.actormesh.test.database.ProceduresPage.commands;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.durable.StrayMesh.Node;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * The scenarios of {@link ProceduresTest}, which run with {@link NodeNetwork#isolated}. Each step
 * replaces all nodes of the previous one, as in
 * docs/operations/failure-detection.md#two-nodes-and-postgresql.
 */
final class ProcedureRun {

  enum Scenario {
    DUMP,
    WITH_BOUND,
    WITHOUT_BOUND
  }

  /** The ticks of a singleton in 45 s, which exceeds every wait before a takeover. */
  private static final int TAKEOVER_TICKS = 225;

  private final Deployments deployments;
  private final StrayMesh mesh;
  private final PostgresServer server;
  private final String url;

  private ProcedureRun(Path folder) throws IOException, SQLException {
    deployments = new Deployments(folder);
    mesh = deployments.mesh;
    server = PostgresServer.startUnrelated();
    server.execute("CREATE DATABASE shop");
    url = StrayMesh.publish(server, "shop");
  }

  /** Runs a scenario. The arguments are a directory and the scenario's name. */
  public static void main(String[] args) {
    try {
      new ProcedureRun(Path.of(args[0])).run(Scenario.valueOf(args[1]));
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    // The nodes end with the namespace of this process.
    System.exit(0);
  }

  private void run(Scenario scenario) throws IOException {
    switch (scenario) {
      case DUMP -> restoreDump(found(NO_BOUND));
      case WITH_BOUND -> replaceZoneAtItsBound(switchToSuccessors(found()));
      case WITHOUT_BOUND -> killFirstReplacement(declareZoneLost(reboot(found(NO_BOUND))));
    }
    mesh.assertOneSingleton();
  }

  private List<Node> found(String... options) throws IOException {
    List<Node> nodes = deployments.start(2, url, options);
    awaitStart("Empty database", nodes);
    incrementTo(1, nodes);
    return nodes;
  }

  /** Runs the manual's commands. Without a bound, a wait for the former nodes would never end. */
  private void restoreDump(List<Node> former) throws IOException {
    server.runScript(commands("Backup").get(0));
    incrementTo(2, former);
    deployments.drain(former);
    server.runScript(commands("Restore").get(0));

    List<Node> nodes = deployments.start(1, url, NO_BOUND);
    awaitStart("Restore of a dump", nodes);
    incrementTo(2, nodes);
  }

  private List<Node> switchToSuccessors(List<Node> blue) throws IOException {
    List<Node> green =
        deployments.startApartFrom(
            blue, 2, url, SHORT_BOUND, "-Dactormesh.discovery.outsider=successor");
    green.forEach(node -> node.awaitReadiness(503, blue.get(0).address()));
    // A node counts as an outsider only after it has seen the members alive for 5 s.
    StrayMesh.assertNoTakeover(green, Duration.ofSeconds(10));
    incrementTo(2, blue);

    deployments.drain(blue);
    awaitRecovery("Blue-green, from the exit of blue", green);
    mesh.reportGap("Blue-green");
    incrementTo(3, green);
    return green;
  }

  private void replaceZoneAtItsBound(List<Node> zone) throws IOException {
    long cut = System.nanoTime();
    List<Node> replacement = isolateAndReplace(zone);
    awaitStartAfterWait("Isolated zone with a bound of 30 s", replacement, zone);
    incrementTo(4, replacement);
    mesh.reportStop("Isolated zone with a bound of 30 s", cut);

    mesh.network.heal();
    zone.forEach(node -> assertThat(node.process().awaitExit().exitCode()).isEqualTo(255));
    incrementTo(5, replacement);
  }

  /** Cuts a zone off from the database, and starts a node that cannot reach the zone either. */
  private List<Node> isolateAndReplace(List<Node> zone, String... options) throws IOException {
    zone.forEach(node -> mesh.network.cutServer(node.machine(), server.port()));
    return deployments.startApartFrom(zone, 1, url, options);
  }

  private List<Node> reboot(List<Node> former) throws IOException {
    deployments.powerOff(former);

    List<Node> nodes = deployments.restart(former, url, NO_BOUND);
    awaitStart("Reboot", nodes);
    incrementTo(2, nodes);
    return nodes;
  }

  private Node declareZoneLost(List<Node> zone) throws IOException {
    Node a = zone.get(0);
    Node b = zone.get(1);
    Node singletonHost = a.hasRunSingleton() ? a : b;
    Node replacement = isolateAndReplace(zone, NO_BOUND).get(0);
    replacement.awaitReadiness(200, "may still run the mesh together", a.address(), b.address());
    replacement.awaitPing();
    singletonHost.awaitTicks(TAKEOVER_TICKS);
    assertThat(replacement.hasRunSingleton()).isFalse();

    deployments.powerOff(zone);
    assertThat(replacement.declareLost(a, b)).startsWith("202");
    awaitRecovery("Isolated zone without a bound, from the declaration", List.of(replacement));
    incrementTo(3, List.of(replacement));
    return replacement;
  }

  /** Verifies that a replacement that never joined does not count as a second silent member. */
  private void killFirstReplacement(Node lone) throws IOException {
    deployments.powerOff(List.of(lone));
    Node waiting = deployments.start(1, url, NO_BOUND).get(0);
    waiting.awaitReadiness(200, lone.address(), "may hold leases until");
    deployments.powerOff(List.of(waiting));
    assertThat(waiting.hasRunSingleton()).isFalse();

    List<Node> nodes = deployments.start(1, url, NO_BOUND);
    awaitStart("Lone node and its replacement killed", nodes);
    incrementTo(4, nodes);
  }
}
