package io.actormesh.it.ledger;

import static io.actormesh.it.ledger.Customers.TIMEOUT;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that every acknowledged transfer takes effect once, whichever {@link Way} it takes. The
 * system property {@code ledger.seed} selects the transfers, the order of the faults and their
 * victims.
 */
@Tag("full")
@StartsJvms
class LedgerSumTest {

  private static final long SEED = Long.getLong("ledger.seed", 1);
  private static final int CLIENTS = 8;

  private enum Fault {
    NODE_CRASH,
    DATABASE_CRASH,
    DATABASE_RESTART,
    DEPLOYMENT
  }

  private final Random random = new Random(SEED);
  private final JvmMesh mesh = JvmMesh.of(Bank.class, 1);
  private final Map<String, Integer> ports =
      new TreeMap<>(
          Map.of("n1", UnusedPorts.next(), "n2", UnusedPorts.next(), "n3", UnusedPorts.next()));
  private final List<JvmNode> nodes = new CopyOnWriteArrayList<>();
  private final Customers customers = new Customers(nodes);
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private PostgresServer database;
  private volatile boolean stopped;

  @BeforeEach
  void start() throws IOException {
    database = PostgresServer.start();
    nodes.addAll(mesh.start(ports.keySet().stream().map(this::node).toList()));
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    mesh.close();
    database.close();
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void balancesMatchTheAcknowledgementsAndSumToZero() throws Exception {
    List<Future<?>> clients = new ArrayList<>();
    for (int client = 0; client < CLIENTS; client++) {
      String name = "c" + client;
      SplittableRandom own = new SplittableRandom(random.nextLong());
      clients.add(threads.submit(() -> runClient(name, own)));
    }
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    faults.add(Fault.NODE_CRASH);
    Collections.shuffle(faults, random);
    for (Fault fault : faults) {
      awaitTransfers(clients);
      inject(fault);
    }
    awaitTransfers(clients);
    stopped = true;
    for (Future<?> client : clients) {
      client.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    Map<String, Long> expected = customers.expectedBalances();
    await("the balances with seed " + SEED)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .during(Duration.ofSeconds(5))
        .untilAsserted(() -> assertThat(customers.storedBalances()).isEqualTo(expected));
    assertThat(customers.storedBalances().values().stream().mapToLong(cents -> cents).sum())
        .isZero();
    long tips = customers.acknowledgedTips.get();
    assertThat(customers.balance(Customers.TIPS))
        .isBetween(tips, tips + customers.uncertainTips.get());
    System.out.println(
        "RESULT " + customers.transfers + " transfers and " + tips + " tips, with " + faults);
  }

  private boolean runClient(String name, SplittableRandom own) throws InterruptedException {
    for (int i = 0; !stopped; i++) {
      customers.transfer(name + "-" + i, own);
      customers.tip();
    }
    return true;
  }

  private void awaitTransfers(List<Future<?>> clients) throws Exception {
    int before = customers.transfers.get();
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                customers.transfers.get() > before + 200
                    || clients.stream().anyMatch(Future::isDone));
    for (Future<?> client : clients) {
      if (client.isDone()) {
        client.get();
      }
    }
  }

  private void inject(Fault fault) throws Exception {
    switch (fault) {
      case NODE_CRASH -> replace(nodes.get(random.nextInt(nodes.size())), JvmNode::kill9);
      case DEPLOYMENT -> List.copyOf(nodes).forEach(node -> replace(node, JvmNode::sigterm));
      case DATABASE_CRASH -> restartDatabase(database::crash);
      case DATABASE_RESTART -> restartDatabase(database::shutDown);
    }
  }

  private void restartDatabase(Runnable stop) throws Exception {
    stop.run();
    for (int i = 0; i < 5; i++) {
      customers.tip();
    }
    database.startProcess();
  }

  private void replace(JvmNode node, Consumer<JvmNode> stop) {
    nodes.remove(node);
    stop.accept(node);
    node.awaitEnd(TIMEOUT);
    JvmNode successor = node(node.name()).launch();
    successor.awaitReady(TIMEOUT);
    nodes.add(successor);
  }

  private JvmNodeBuilder node(String name) {
    String seeds = ports.values().stream().map(port -> "127.0.0.1:" + port).collect(joining(","));
    return mesh.node(name)
        .env("MESH_PORT", String.valueOf(ports.get(name)))
        .env("MESH_SEEDS", seeds)
        .env("MESH_STATE_URL", database.url())
        .env("MESH_STATE_USER", "shop");
  }
}
