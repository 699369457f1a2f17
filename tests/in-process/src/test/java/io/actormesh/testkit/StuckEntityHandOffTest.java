package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** Tests that partitions move while an entity is blocked, and that its key never runs twice. */
@Tag("full")
@Execution(CONCURRENT)
class StuckEntityHandOffTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("meter", Command.class);
  private static final int PARTITIONS = 64;

  /** The drain timeout is long, because its end would terminate the node and free the stuck key. */
  private static final String CONFIG =
      """
      actormesh.services.meter.execution = blocking
      actormesh.drain { patience = 60 s, grace-period = 90 s }
      """;

  sealed interface Command {}

  record Read(String id, ActorRef<Reading> replyTo) implements Command {}

  /** A command that blocks uninterruptibly until the gate opens, and then stores a value. */
  record Block(String id, ActorRef<Reading> replyTo) implements Command {}

  record Reading(int node, int value) {}

  private final Semaphore gate = new Semaphore(0);
  private final Map<String, Integer> stored = new ConcurrentHashMap<>();
  private final Map<String, Integer> liveActors = new ConcurrentHashMap<>();
  private final Queue<String> twins = new ConcurrentLinkedQueue<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final MeshCluster mesh =
      MeshCluster.builder()
          .nodes(1)
          .config(CONFIG)
          .each((node, index) -> node.host(CONTRACT, Placement.keyed("id"), id -> meter(id, index)))
          .start();

  @AfterEach
  void stop() {
    gate.release(PARTITIONS);
    mesh.close();
  }

  private Behavior<Command> meter(String id, int node) {
    if (liveActors.merge(id, 1, Integer::sum) > 1) {
      twins.add(id);
    }
    Reading recovered = new Reading(node, stored.getOrDefault(id, 0));
    return Behaviors.receive(Command.class)
        .onMessage(
            Read.class,
            read -> {
              read.replyTo().tell(recovered);
              return Behaviors.same();
            })
        .onMessage(
            Block.class,
            block -> {
              gate.acquireUninterruptibly();
              stored.put(id, 42);
              block.replyTo().tell(recovered);
              return Behaviors.same();
            })
        .onSignal(
            PostStop.class,
            stop -> {
              liveActors.merge(id, -1, Integer::sum);
              return Behaviors.same();
            })
        .build();
  }

  @Test
  void stuckEntitiesHarmOnlyTheirOwnKeysWhicheverNodeOwnsTheirPartitions() throws Exception {
    MeshNode first = mesh.node(0);
    // The coordinator chooses which partitions move, so every fifth partition has a stuck entity.
    List<String> stuck = blockEveryFifthPartition();
    MeshNode second = mesh.start();
    await().atMost(90, SECONDS).until(() -> held(second).cardinality() == PARTITIONS / 2);
    String key =
        stuck.stream().filter(id -> held(second).get(partition(id))).findAny().orElseThrow();
    String healthy = keyIn(partition(key), "healthy-");

    assertThat(read(second, healthy).node()).isEqualTo(1);
    assertRetainedBy(first, second, key);
    assertThatThrownBy(
            () -> second.asService().entities("meter").passivate(key).toCompletableFuture().join())
        .hasMessageContaining("restart of " + first.name());
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () ->
                assertThat(get(first, "/mesh/v1/check"))
                    .contains("CHECK-HANDOFF", "restart of " + first.name(), "of meter"));
    assertThat(get(first, "/health/ready")).contains("is overdue").doesNotContain("stuck-");

    MeshNode third = mesh.start();
    mesh.drain(second);
    await()
        .atMost(60, SECONDS)
        .until(() -> held(first).cardinality() + held(third).cardinality() == PARTITIONS);
    await().atMost(60, SECONDS).until(() -> held(third).cardinality() == PARTITIONS / 2);
    String moved =
        stuck.stream().filter(id -> held(third).get(partition(id))).findAny().orElseThrow();
    assertThat(read(third, keyIn(partition(moved), "healthy-")).node()).isEqualTo(2);
    assertRetainedBy(first, third, moved);

    CompletableFuture<Reading> waiting = ask(third, moved, Duration.ofSeconds(30));
    gate.release(PARTITIONS);
    assertThat(waiting.get(30, SECONDS)).isEqualTo(new Reading(2, 42));
    await().atMost(30, SECONDS).until(() -> !get(first, "/health/ready").contains("is overdue"));
    assertThat(twins).isEmpty();
  }

  @Test
  void keyIsFreedWhenTheRetainingNodeHasBeenRemoved() throws Exception {
    MeshNode first = mesh.node(0);
    List<String> stuck = blockEveryFifthPartition();
    MeshNode second = mesh.start();
    mesh.start();
    await()
        .atMost(90, SECONDS)
        .until(() -> stuck.stream().anyMatch(id -> held(second).get(partition(id))));
    String key =
        stuck.stream().filter(id -> held(second).get(partition(id))).findAny().orElseThrow();
    assertRetainedBy(first, second, key);
    assertThat(twins).isEmpty();

    // A production node would halt at this point, which ends its blocked threads.
    mesh.network().isolate(first);
    Cluster.get(second.system().classicSystem())
        .down(Cluster.get(first.system().classicSystem()).selfAddress());

    assertThat(ask(second, key, Duration.ofSeconds(50)).get(60, SECONDS).node()).isNotZero();
  }

  @Test
  void drainMovesAllPartitionsButNotTheStuckKey() throws Exception {
    MeshNode first = mesh.node(0);
    block("stuck");
    await().atMost(30, SECONDS).until(gate::hasQueuedThreads);
    MeshNode second = mesh.start();

    var drained = first.drain().toCompletableFuture();
    await().atMost(60, SECONDS).until(() -> held(second).cardinality() == PARTITIONS);
    assertThat(read(second, keyIn(partition("stuck"), "healthy-")).node()).isEqualTo(1);
    assertRetainedBy(first, second, "stuck");

    gate.release();
    assertThat(read(second, "stuck")).isEqualTo(new Reading(1, 42));
    drained.get(60, SECONDS);
    assertThat(twins).isEmpty();
  }

  @Test
  void passivationOfAStuckEntityNamesTheNodeToRestart() {
    block("stuck");
    await().atMost(30, SECONDS).until(gate::hasQueuedThreads);

    assertThatThrownBy(() -> mesh.entities("meter").passivate("stuck").toCompletableFuture().join())
        .hasMessageContaining("did not stop")
        .hasMessageContaining("restart of node " + mesh.node(0).name());
  }

  private List<String> blockEveryFifthPartition() {
    List<String> keys =
        Stream.iterate(0, partition -> partition < PARTITIONS, partition -> partition + 5)
            .map(partition -> keyIn(partition, "stuck-"))
            .toList();
    keys.forEach(this::block);
    await().atMost(30, SECONDS).until(() -> gate.getQueueLength() == keys.size());
    return keys;
  }

  private void block(String key) {
    var unused = mesh.client(CONTRACT).<Reading>ask(replyTo -> new Block(key, replyTo));
  }

  private static void assertRetainedBy(MeshNode retainer, MeshNode caller, String key) {
    assertThatThrownBy(() -> ask(caller, key, Duration.ofMillis(2_500)).join())
        .cause()
        .isInstanceOfSatisfying(
            MeshFailure.class,
            failure -> {
              assertThat(failure.code()).isEqualTo(FailureCode.MOVING);
              assertThat(failure.started()).isEqualTo(Started.NO);
              assertThat(failure).hasMessageContaining("restart of " + retainer.name());
            });
  }

  private static Reading read(MeshNode caller, String key) throws Exception {
    return ask(caller, key, Duration.ofSeconds(30)).get(30, SECONDS);
  }

  private static CompletableFuture<Reading> ask(MeshNode caller, String key, Duration deadline) {
    return caller
        .asService()
        .client(CONTRACT)
        .withDeadline(deadline)
        .<Reading>ask(replyTo -> new Read(key, replyTo))
        .toCompletableFuture();
  }

  private static int partition(String key) {
    return HeldPartitions.partitionOf(key, PARTITIONS);
  }

  private static String keyIn(int partition, String prefix) {
    return Stream.iterate(0, number -> number + 1)
        .map(number -> prefix + number)
        .filter(key -> partition(key) == partition)
        .findFirst()
        .orElseThrow();
  }

  private static BitSet held(MeshNode node) {
    return node.services().lookup("meter").stream()
        .filter(endpoint -> endpoint.endpoint().startsWith(node.name() + "/"))
        .map(endpoint -> endpoint.labels().getOrDefault(HeldPartitions.LABEL, ""))
        .flatMap(label -> HeldPartitions.parse(label).stream())
        .map(HeldPartitions::held)
        .findAny()
        .orElseGet(BitSet::new);
  }

  private String get(MeshNode node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + path);
    return http.send(
            HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30)).build(),
            BodyHandlers.ofString())
        .body();
  }
}
