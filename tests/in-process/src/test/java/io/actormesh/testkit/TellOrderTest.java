package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.MeshSharding;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same senders and the same actor on the mesh and on Pekko Cluster Sharding. */
@Tag("full")
@MeshTest(
    nodes = 3,
    config =
        """
        actormesh.keyed.partitions = 16
        pekko.actor.serialization-bindings {
          "io.actormesh.testkit.TellOrderTest$Command" = jackson-json
        }
        """)
class TellOrderTest {

  sealed interface Command {}

  /** Appends a number to a log after the given handler time. */
  record Append(String log, int number, int millis) implements Command {}

  /** Appends a number to a log, and replies with the size of the log. */
  record Request(String log, int number, ActorRef<Integer> replyTo) implements Command {}

  /** Replies with the number of the next {@link Append}. */
  record AwaitNext(ActorRef<Integer> replyTo) implements Command {}

  enum Target {
    CLUSTER_SHARDING,
    KEYED,
    SINGLETON
  }

  private record Received(int number, Address node, String identity) {}

  private static final ServiceContract<Command> KEYED =
      ServiceContract.builder("keyed-log", Command.class).build();
  private static final ServiceContract<Command> SINGLETON =
      ServiceContract.builder("single-log", Command.class).build();
  private static final ServiceContract<Command> STATELESS =
      ServiceContract.builder("stateless-log", Command.class).build();
  private static final EntityTypeKey<Command> MESH_TYPE =
      EntityTypeKey.create(Command.class, "mesh-log");
  private static final EntityTypeKey<Command> PEKKO_TYPE =
      EntityTypeKey.create(Command.class, "pekko-log");
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** The logs are outside the actors, so that they survive a handoff. */
  private static final Map<String, Queue<Received>> LOGS = new ConcurrentHashMap<>();

  /** The latches that block the handler of a log's first message. */
  private static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();

  private final MeshCluster mesh;
  private final String log = UUID.randomUUID().toString();

  TellOrderTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(KEYED, Placement.keyed(), key -> actor());
    if (index > 0) {
      node.host(SINGLETON, Placement.single(), TellOrderTest::actor);
      node.host(STATELESS, TellOrderTest::actor);
    }
  }

  private static Behavior<Command> actor() {
    return Behaviors.setup(
        context -> {
          List<ActorRef<Integer>> waiting = new ArrayList<>();
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof Append append) {
                  LockSupport.parkNanos(MILLISECONDS.toNanos(append.millis()));
                  append(append, append.log(), append.number(), context.getSystem().address());
                  CountDownLatch gate = GATES.remove(append.log());
                  if (gate != null) {
                    assertThat(gate.await(TIMEOUT.toSeconds(), SECONDS)).isTrue();
                  }
                  waiting.forEach(replyTo -> replyTo.tell(append.number()));
                  waiting.clear();
                } else if (message instanceof Request request) {
                  append(request, request.log(), request.number(), context.getSystem().address());
                  request.replyTo().tell(received(request.log()).size());
                } else if (message instanceof AwaitNext next) {
                  waiting.add(next.replyTo());
                }
                return Behaviors.same();
              });
        });
  }

  private static void append(Command message, String log, int number, Address node) {
    String identity =
        MeshRequest.ofMessage(message).context().map(CallContext::identity).orElse("");
    received(log).add(new Received(number, node, identity));
  }

  private static Queue<Received> received(String log) {
    return LOGS.computeIfAbsent(log, absent -> new ConcurrentLinkedQueue<>());
  }

  @BeforeEach
  void startSharding() {
    mesh.nodes().forEach(TellOrderTest::startSharding);
  }

  private static void startSharding(MeshNode node) {
    var unused = ClusterSharding.get(node.system()).init(Entity.of(PEKKO_TYPE, entity -> actor()));
  }

  private RecipientRef<Command> ref(Target target, int node, String key) {
    return target == Target.CLUSTER_SHARDING
        ? ClusterSharding.get(mesh.node(node).system()).entityRefFor(PEKKO_TYPE, key)
        : meshRef(target, mesh.node(node).asService(), key);
  }

  private static RecipientRef<Command> meshRef(Target target, ServiceClients clients, String key) {
    return target == Target.KEYED
        ? MeshSharding.entityRefFor(clients.client(KEYED), MESH_TYPE, key)
        : clients.client(SINGLETON).ref();
  }

  private CompletionStage<Integer> request(RecipientRef<Command> ref, String name, int number) {
    return AskPattern.ask(
        ref,
        replyTo -> new Request(name, number, replyTo),
        TIMEOUT,
        mesh.node(0).system().scheduler());
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), SECONDS);
  }

  private static void tell(RecipientRef<Command> ref, String log, int from, int to, int millis) {
    IntStream.range(from, to).forEach(number -> ref.tell(new Append(log, number, millis)));
  }

  private static void awaitSize(String log, int size) {
    await().atMost(TIMEOUT).until(() -> received(log).size(), actual -> actual >= size);
  }

  private static void assertInOrder(String log, int count) {
    awaitSize(log, count);
    assertThat(received(log).stream().map(Received::number).toList())
        .isEqualTo(IntStream.range(0, count).boxed().toList());
  }

  @ParameterizedTest
  @EnumSource
  void burstToSlowActorArrivesInOrderBeforeALaterAsk(Target target) throws Exception {
    RecipientRef<Command> ref = ref(target, 0, log);

    tell(ref, log, 0, 200, 5);

    assertThat(get(request(ref, log, 200))).isEqualTo(201);
    assertInOrder(log, 201);
  }

  @ParameterizedTest
  @EnumSource
  void largeBurstArrivesInOrderFromEachNode(Target target) throws Exception {
    for (int node = 0; node < 3; node++) {
      RecipientRef<Command> ref = ref(target, node, log);
      String name = log + node;
      get(request(ref, name, 0));
      long startNanos = System.nanoTime();

      tell(ref, name, 1, 2001, 0);

      get(request(ref, name, 2001));
      long rate = 2000 * SECONDS.toNanos(1) / (System.nanoTime() - startNanos);
      System.out.println("RESULT " + target + " from node " + node + ": " + rate + " messages/s");
      assertInOrder(name, 2002);
    }
  }

  @ParameterizedTest
  @EnumSource
  void interleavedSendersKeepTheirOrderOfTellsAndAsks(Target target) throws Exception {
    List<Thread> senders = new ArrayList<>();
    Queue<CompletionStage<Integer>> replies = new ConcurrentLinkedQueue<>();
    for (int sender = 0; sender < 4; sender++) {
      RecipientRef<Command> ref = ref(target, sender % 2, log);
      String name = log + sender;
      senders.add(
          new Thread(
              () -> {
                for (int number = 0; number < 300; number += 2) {
                  replies.add(request(ref, name, number));
                  ref.tell(new Append(name, number + 1, 0));
                }
              }));
    }

    senders.forEach(Thread::start);

    for (int sender = 0; sender < 4; sender++) {
      assertInOrder(log + sender, 300);
    }
    for (CompletionStage<Integer> reply : replies) {
      assertThat(get(reply)).isOdd();
    }
  }

  @ParameterizedTest
  @EnumSource
  void messageDoesNotWaitForTheReplyToAnEarlierAsk(Target target) throws Exception {
    for (int node = 0; node < 3; node++) {
      RecipientRef<Command> ref = ref(target, node, log);
      CompletionStage<Integer> next =
          AskPattern.ask(ref, AwaitNext::new, TIMEOUT, mesh.node(node).system().scheduler());

      ref.tell(new Append(log, node, 0));

      assertThat(get(next)).isEqualTo(node);
    }
  }

  @ParameterizedTest
  @EnumSource
  void burstsKeepTheirOrderWhileANodeJoinsAndTheHostLeaves(Target target) throws Exception {
    // One actor writes all logs of the singleton, and its backlog delays the drain.
    int logs = target == Target.SINGLETON ? 2 : 8;
    List<String> keys = IntStream.range(0, logs).mapToObj(key -> target + "-" + key).toList();
    for (String key : keys) {
      get(request(ref(target, 0, key), log + key, 0));
    }
    MeshNode host =
        mesh.nodes().stream()
            .skip(1)
            .filter(
                node ->
                    keys.stream()
                        .anyMatch(
                            key ->
                                received(log + key)
                                    .element()
                                    .node()
                                    .equals(node.system().address())))
            .findFirst()
            .orElseThrow();

    int sent = burst(target, keys, 1, 300);
    keys.forEach(key -> awaitSize(log + key, 20));
    CompletableFuture<Void> changes =
        CompletableFuture.runAsync(
            () -> {
              startSharding(mesh.start());
              mesh.drain(host);
            },
            task -> new Thread(task).start());
    // Cluster Sharding can lose or reorder a message that is on the network when a handoff begins.
    while (target != Target.CLUSTER_SHARDING && !changes.isDone()) {
      int previous = sent;
      sent = burst(target, keys, previous, 100);
      // The next burst starts before this one ends, so messages are pending during each handoff.
      keys.forEach(key -> awaitSize(log + key, previous));
    }
    get(changes);
    int total = burst(target, keys, sent, 10);

    keys.forEach(key -> assertInOrder(log + key, total));
    assertThat(keys)
        .anyMatch(key -> received(log + key).stream().map(Received::node).distinct().count() > 1);
  }

  /** Sends messages to each key, and returns the next message number. */
  private int burst(Target target, List<String> keys, int from, int count) {
    keys.forEach(key -> tell(ref(target, 0, key), log + key, from, from + count, 2));
    return from + count;
  }

  @Test
  void drainOfTheOnlyNodeDeliversItsBufferedMessages() {
    try (MeshCluster alone =
        MeshCluster.builder().nodes(1).each((node, index) -> node(node, 1)).start()) {
      tell(alone.client(KEYED).forKey(log).ref(), log + "keyed", 0, 200, 5);
      tell(alone.client(SINGLETON).ref(), log + "singleton", 0, 200, 5);

      alone.drain(alone.node(0));
    }

    assertInOrder(log + "keyed", 200);
    assertInOrder(log + "singleton", 200);
  }

  @Test
  void drainOfTheSenderDeliversItsBufferedMessages() {
    tell(ref(Target.KEYED, 2, log), log, 0, 300, 5);

    mesh.drain(mesh.node(2));

    assertInOrder(log, 300);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEYED", "SINGLETON"})
  void bufferedMessageKeepsItsSendersIdentityAndOutlivesItsDeadline(Target target) {

    for (int number = 0; number < 100; number++) {
      var context =
          new CallContext(
              "front",
              "op",
              "test",
              Priority.NORMAL,
              System.nanoTime(),
              1,
              null,
              "user" + number % 7,
              Baggage.EMPTY);
      ServiceClients bound = mesh.node(0).forRequest(MeshRequest.ofContext(context));
      meshRef(target, bound, log).tell(new Append(log, number, 1));
    }

    assertInOrder(log, 100);
    assertThat(received(log)).allMatch(each -> each.identity().equals("user" + each.number() % 7));
  }

  @Test
  void overflowFailsTheNewestMessageAndSparesOtherTargets() throws Exception {
    RecipientRef<Command> stuck = ref(Target.SINGLETON, 0, log);
    CountDownLatch gate = new CountDownLatch(1);
    GATES.put(log, gate);
    try {
      stuck.tell(new Append(log, 0, 0));
      awaitSize(log, 1);
      tell(stuck, log, 1, 10_001, 0);
      assertThatThrownBy(() -> get(request(stuck, log, -1)))
          .hasMessageContainingAll("MESH-CALLER-LIMIT", "10000");
      assertThat(get(request(ref(Target.KEYED, 0, log), log + "other", 0))).isOne();
    } finally {
      gate.countDown();
    }
    assertInOrder(log, 10_001);
  }

  @Test
  void burstToManyEntitiesArrivesOnce() {
    IntStream.range(0, 5000)
        .forEach(key -> ref(Target.KEYED, 0, log + key).tell(new Append(log, key, 0)));

    awaitSize(log, 5000);
    assertThat(received(log)).extracting(Received::number).doesNotHaveDuplicates();
  }

  @Test
  void burstToStatelessServiceArrivesOnceAndIsBalanced() {
    tell(mesh.node(0).asService().client(STATELESS).ref(), log, 0, 5000, 1);

    awaitSize(log, 5000);
    assertThat(received(log)).extracting(Received::number).doesNotHaveDuplicates();
    assertThat(received(log).stream().map(Received::node).distinct()).hasSize(2);
  }
}
