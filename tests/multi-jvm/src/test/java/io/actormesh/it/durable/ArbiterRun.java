package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.NodeNetwork;
import io.actormesh.test.database.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A sequence of faults in an {@link ArbiterMesh}. It runs with {@link NodeNetwork#isolated}. */
final class ArbiterRun {

  /** The faults. Except where noted, they hit all nodes but the youngest. */
  enum Fault {
    CRASH,
    PAUSE,
    /** The youngest node is separated from the others, which also lose the database. */
    PARTITION,
    /** The node with the highest address is separated, and all nodes keep the database. */
    SPLIT,
    /** The primary is down for a while, and its synchronous standby is then promoted. */
    PROMOTION,
    /** All nodes die, and new ones start at other addresses. */
    REPLACEMENT
  }

  private final int size;
  private final PostgresServer standby;
  private final ArbiterMesh mesh;
  private final BankClients clients;
  private PostgresServer primary;

  private ArbiterRun(int size, Path folder) throws Exception {
    NodeNetwork network = new NodeNetwork(2 * size);
    String host = NodeNetwork.bridgeAddress();
    this.size = size;
    primary = PostgresServer.startUnrelated();
    primary.addPlainUser();
    primary.listenAlsoAt(host);
    standby = primary.startStandby();
    standby.listenAlsoAt(host);
    primary.execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
    primary.execute("SELECT pg_reload_conf()");
    mesh =
        new ArbiterMesh(
            network,
            folder,
            "jdbc:postgresql://"
                + host
                + ":"
                + primary.port()
                + ","
                + host
                + ":"
                + standby.port()
                + "/postgres");
    clients = new BankClients(mesh.healthy);
  }

  /** Runs the faults. The arguments are a directory, the number of nodes and the faults. */
  public static void main(String[] args) {
    try {
      new ArbiterRun(Integer.parseInt(args[1]), Path.of(args[0]))
          .run(Stream.of(args).skip(2).map(Fault::valueOf).toList());
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    // The nodes end with the namespace of this process.
    System.exit(0);
  }

  private void run(List<Fault> faults) throws Exception {
    // The first fault hits the node that has the lowest address and the singleton.
    mesh.start(List.of(0));
    for (Fault fault : faults) {
      mesh.start(vacant().subList(0, size - mesh.healthy.size()));
      mesh.awaitVoters();
      clients.awaitProgress();
      System.out.println(Instant.now() + " " + fault + " of " + mesh.healthy);
      inject(fault);
      clients.awaitProgress();
    }
    clients.stopAndVerify(primary);
  }

  private List<Integer> vacant() {
    return IntStream.range(0, 2 * size)
        .boxed()
        .filter(node -> !mesh.healthy.contains(node))
        .toList();
  }

  private void inject(Fault fault) throws Exception {
    List<Integer> all = List.copyOf(mesh.healthy);
    List<Integer> older = all.subList(0, size - 1);
    switch (fault) {
      case CRASH -> signal("KILL", older);
      case PAUSE -> {
        signal("STOP", older);
        awaitRemoval();
        signal("CONT", older);
        awaitExits(older);
      }
      case PARTITION -> {
        older.forEach(node -> mesh.network.cutServer(node, primary.port()));
        separate(older);
      }
      case SPLIT -> separate(List.of(Collections.max(all)));
      case PROMOTION -> promote();
      case REPLACEMENT -> {
        List<Integer> others = vacant();
        signal("KILL", all);
        mesh.start(others);
      }
    }
  }

  private void signal(String signal, List<Integer> nodes) throws Exception {
    for (int node : nodes) {
      mesh.signal(signal, node);
    }
  }

  private void separate(List<Integer> losers) throws Exception {
    mesh.healthy.removeAll(losers);
    for (int loser : losers) {
      for (int winner : mesh.healthy) {
        mesh.network.cut(loser, winner);
        mesh.network.cut(winner, loser);
      }
    }
    awaitRemoval();
    for (int loser : losers) {
      assertThat(ArbiterMesh.post(loser, "/auditor/token", "{}"))
          .as("the singleton of a removed node")
          .isEmpty();
    }
    mesh.network.heal();
    awaitExits(losers);
  }

  private void awaitRemoval() {
    await("the removal")
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> primary.count("actormesh_member where state in (2, 3)") == mesh.healthy.size());
    clients.awaitProgress();
  }

  private void awaitExits(List<Integer> nodes) throws InterruptedException {
    for (int node : nodes) {
      assertThat(mesh.awaitExit(node)).isEqualTo(255);
    }
  }

  private void promote() throws Exception {
    long token = clients.awaitTokens(1).get(0);
    primary.crash();
    // These calls take longer than the removal of a node would.
    assertThat(clients.awaitTokens(80)).containsOnly(token);
    standby.execute("SELECT pg_promote()");
    primary.startProcess();
    primary = standby;
    clients.awaitProgress();
    assertThat(clients.awaitTokens(1)).containsOnly(token);
  }
}
