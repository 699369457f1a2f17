package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.fixtures.LedgerBehavior;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmNode;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs transfers between three accounts on real JVMs. Functions replace an {@code
 * EventSourcedBehavior}, lose nodes to SIGKILL and to a drain, and are replaced by the behavior.
 */
@Tag("full")
@StartsJvms
class TransfersTest {
  private static final List<String> ACCOUNTS = List.of("ann", "bob", "eve");
  private static final int CLIENTS = 24;
  private static final int FUNDS = 2_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The application, whose odd releases host the behavior. */
  public static final class Node {
    private Node() {}

    public static void main(String[] args) {
      MeshNodeBuilder node = MeshNode.builder();
      if (Integer.parseInt(args[1]) % 2 == 0) {
        Ledger.host(node);
      } else {
        LedgerBehavior.host(node, false);
      }
      node.expose(
              Ledger.CONTRACT,
              http ->
                  http.status(Ledger.Overdrawn.class, 402)
                      .post("/post", Ledger.PostOnce.class)
                      .get("/{id}", Ledger.Read.class))
          .start();
    }
  }

  private record Write(String account, Posted event, Balance reply) {}

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile boolean stopped;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void everyAcknowledgedWriteIsStoredOnce(@TempDir Path directory) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    try (Deployment deployment =
        new Deployment(PostgresDatabase.create(), new DeliveryLog(directory))) {
      deployment.useApplication(Node.class);
      deployment.startCluster(2);
      for (String account : ACCOUNTS) {
        assertThat(post(deployment, account, new Posted("funds", FUNDS))).isTrue();
      }
      List<Future<?>> clients =
          IntStream.range(0, CLIENTS)
              .<Future<?>>mapToObj(client -> threads.submit(() -> transfer(deployment, client)))
              .toList();

      replaceNodes(deployment, 3);
      // Each node runs only until one of these faults, so every account loses its owner.
      List<JvmNode> hosts = deployment.nodes();
      deployment.kill(hosts.get(2));
      awaitWrites();
      deployment.addNode();
      deployment.drain(hosts.get(0));
      deployment.addNode();
      awaitWrites();
      deployment.kill(hosts.get(1));
      awaitWrites();
      replaceNodes(deployment, 2);

      stopped = true;
      for (Future<?> client : clients) {
        client.get(Deployment.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }
      verify(deployment);
    } finally {
      threads.shutdownNow();
    }
  }

  private void replaceNodes(Deployment deployment, int count) {
    awaitWrites();
    List<JvmNode> previous = deployment.nodes();
    deployment.nextRelease();
    deployment.addNodes(count);
    previous.forEach(deployment::drain);
    awaitWrites();
  }

  private void awaitWrites() {
    int before = acknowledged.size();
    await().atMost(Deployment.TIMEOUT).until(() -> acknowledged.size() > before + 1_000);
  }

  private boolean transfer(Deployment deployment, int client) throws Exception {
    SplittableRandom random = new SplittableRandom(client);
    for (int i = 0; !stopped; i++) {
      int from = random.nextInt(3);
      int to = (from + random.nextInt(1, 3)) % 3;
      long cents = random.nextLong(1, 200);
      if (post(deployment, ACCOUNTS.get(from), new Posted(client + "-" + i, -cents))) {
        assertThat(post(deployment, ACCOUNTS.get(to), new Posted(client + "-" + i, cents)))
            .isTrue();
      }
    }
    return true;
  }

  /** Repeats a write until its outcome is known, and returns false if it was rejected. */
  private boolean post(Deployment deployment, String account, Posted event) throws Exception {
    String body =
        JSON.writeValueAsString(
            Map.of("id", account, "name", event.name(), "cents", event.cents()));
    HttpResponse<String> response =
        send(
            deployment,
            node ->
                HttpRequest.newBuilder(node.uri("/post"))
                    .header("Content-Type", "application/json")
                    .header("Idempotency-Key", event.name())
                    .POST(HttpRequest.BodyPublishers.ofString(body)));
    if (response.statusCode() == 402) {
      return false;
    }
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return acknowledged.add(
        new Write(account, event, JSON.readValue(response.body(), Balance.class)));
  }

  private HttpResponse<String> send(
      Deployment deployment, Function<JvmNode, HttpRequest.Builder> request) {
    return await()
        .atMost(Deployment.TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(
            () -> {
              List<JvmNode> nodes = deployment.nodes();
              JvmNode node = nodes.get(requests.getAndIncrement() % nodes.size());
              return http.send(
                  request.apply(node).timeout(Duration.ofSeconds(30)).build(),
                  HttpResponse.BodyHandlers.ofString());
            },
            response -> response.statusCode() < 500 && response.statusCode() != 429);
  }

  private void verify(Deployment deployment) throws Exception {
    long total = 0;
    for (String account : ACCOUNTS) {
      Balance model = Balance.EMPTY;
      for (Write write :
          acknowledged.stream()
              .filter(each -> each.account().equals(account))
              .sorted(Comparator.comparingLong(each -> each.reply().events()))
              .toList()) {
        model = model.after(write.event());
        assertThat(write.reply()).as("the reply to %s", write).isEqualTo(model);
      }
      String stored =
          send(deployment, node -> HttpRequest.newBuilder(node.uri("/" + account))).body();
      assertThat(JSON.readValue(stored, Balance.class)).isEqualTo(model);
      total += model.cents();
    }
    assertThat(total).isEqualTo((long) ACCOUNTS.size() * FUNDS);
    String events = "event_journal where persistence_id like 'ledger|%'";
    assertThat(deployment.database().count(events)).isEqualTo(acknowledged.size());
    long commits =
        deployment
            .database()
            .count("(select distinct persistence_id, xmin::text from " + events + ") commits");
    assertThat(commits).isLessThan(acknowledged.size());
    System.out.println("RESULT " + acknowledged.size() + " writes in " + commits + " commits");
  }
}
