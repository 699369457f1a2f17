package io.actormesh.testkit;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.ServiceFailed;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests functions that call their own service, directly or through other services and nodes. */
@MeshTest(
    nodes = 2,
    config =
        """
        actormesh.services {
          default { deadline = 60 s, throttle.shadow = on }
          pooled { execution = blocking, blocking-threads = 2 }
          bounded.throttle.instance-in-flight = 2
          other.throttle.instance-in-flight = 2
        }
        """)
@Tag("full")
class NestedFunctionsTest {

  enum Mode {
    JOIN,
    BRANCHING,
    STAGE,
    DETACHED,
    WITHOUT_DEADLINE
  }

  sealed interface Command {}

  /** Calls the services of the route in turn, for the given number of further hops. */
  record Hop(List<String> route, int index, int hops, Mode mode, ActorRef<Integer> replyTo)
      implements Command {}

  /** Sends the next step without waiting for it. */
  record Step(int left, ActorRef<Integer> replyTo) implements Command {}

  record Repeat(int times) implements Command {}

  private static final CountDownLatch LOOPS = new CountDownLatch(1);
  private static final AtomicInteger REPEATS = new AtomicInteger();

  /** Holds back the first calls, until they occupy all threads of their services. */
  private static volatile CountDownLatch started = new CountDownLatch(0);

  private final MeshCluster mesh;

  NestedFunctionsTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    (index == 0 ? Stream.of("a", "b", "pooled", "bounded", "other") : Stream.of("remote"))
        .forEach(name -> node.hostWith(contract(name), clients -> functions(name, clients)));
    node.hostWith(contract("actor"), NestedFunctionsTest::actor)
        .hostWith(contract("entity"), Placement.keyed(), (clients, key) -> actor(clients));
  }

  @ParameterizedTest
  @CsvSource({
    "a b, 2, JOIN, 300, 200",
    "a, 6, JOIN, 300, 200",
    "a b, 9, BRANCHING, 2, 2",
    "a remote, 4, JOIN, 300, 200",
    "a actor, 2, JOIN, 300, 200",
    "a entity, 2, JOIN, 300, 200",
    "a b, 2, DETACHED, 300, 200",
    "a, 2, WITHOUT_DEADLINE, 300, 200",
    "pooled, 3, JOIN, 20, 2",
    "bounded b, 4, STAGE, 20, 2"
  })
  void nestedCallsRunWhileTheirCallersHoldAllThreads(
      String route, int hops, Mode mode, int callers, int threads) {
    started = new CountDownLatch(threads);

    var calls = IntStream.range(0, callers).mapToObj(i -> call(route, hops, mode)).toList();

    assertThat(calls).map(NestedFunctionsTest::get).containsOnly(hops);
  }

  @Test
  void servicesThatCallEachOtherMakeProgress() {
    started = new CountDownLatch(4);

    var calls =
        IntStream.range(0, 12)
            .mapToObj(i -> call(i % 2 == 0 ? "bounded other" : "other bounded", 1, Mode.JOIN))
            .toList();

    assertThat(calls).map(NestedFunctionsTest::get).containsOnly(1);
  }

  @ParameterizedTest
  @CsvSource({
    "a remote, JOIN, 100 calls, a/hop -> remote/hop -> a/hop",
    "a b, BRANCHING, 100 calls, a/hop -> b/hop -> a/hop",
    "a entity, STAGE, 100 calls, a/hop -> entity/hop -> a/hop",
    "actor, STAGE, 100 calls, actor/hop -> actor/hop",
    "a, DETACHED, 200 waiting functions of a, a/hop -> a/hop"
  })
  void endlessCycleFailsAloneWithItsPath(String route, Mode mode, String limit, String path) {
    var cycle = call(route, Integer.MAX_VALUE, mode);
    var others = IntStream.range(0, 60).mapToObj(i -> call("a b", 2, Mode.JOIN)).toList();

    assertThatThrownBy(() -> get(cycle))
        .cause()
        .isInstanceOf(ServiceFailed.class)
        .hasMessageContainingAll("exceed the limit of " + limit, "on the path " + path + ".");
    assertThat(others).map(NestedFunctionsTest::get).containsOnly(2);
  }

  @Test
  void recursionMayReachTheLimit() {
    assertThat(get(call("a", 99, Mode.JOIN))).isEqualTo(99);
  }

  @Test
  void loopOfDetachedCallsHasNoLimit() throws InterruptedException {
    var unused = mesh.client(contract("a")).ask(Step::new, 300);

    assertThat(LOOPS.await(60, SECONDS)).isTrue();
  }

  @Test
  void oneWayMessagesStartANewChain() {
    get(mesh.client(contract("a")).tell(new Repeat(300)));

    await().atMost(Duration.ofSeconds(60)).until(() -> REPEATS.get() == 300);
  }

  private CompletionStage<Integer> call(String route, int hops, Mode mode) {
    return send(mesh, List.of(route.split(" ", -1)), 0, hops, mode);
  }

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  private static Behavior<Command> functions(String name, ServiceClients clients) {
    return clients
        .handlers(contract(name))
        .onAsync(
            Hop.class,
            Hop::replyTo,
            (hop, bound) -> {
              if (hop.index() == 0) {
                started.countDown();
                started.await();
              }
              CompletableFuture<Integer> result = next(hop, bound).toCompletableFuture();
              if (hop.mode() == Mode.BRANCHING) {
                CompletableFuture.allOf(result, next(hop, bound).toCompletableFuture()).join();
              }
              return hop.mode() == Mode.STAGE ? result : completedFuture(result.join());
            })
        .on(
            Step.class,
            Step::replyTo,
            (step, bound) -> {
              if (step.left() == 0) {
                LOOPS.countDown();
              } else {
                var client = bound.client(contract(name)).detached(Duration.ofSeconds(60));
                var unused = client.ask(Step::new, step.left() - 1);
              }
              return step.left();
            })
        .onOneWayAsync(
            Repeat.class,
            (repeat, bound) ->
                REPEATS.incrementAndGet() < repeat.times()
                    ? bound.client(contract(name)).tell(repeat)
                    : completedFuture(repeat))
        .build();
  }

  private static Behavior<Command> actor(ServiceClients clients) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Hop.class,
            hop -> {
              MeshReplies.reply(hop.replyTo(), next(hop, clients.onBehalfOf(hop.replyTo())));
              return Behaviors.same();
            })
        .build();
  }

  private static CompletionStage<Integer> next(Hop hop, ServiceClients clients) {
    return hop.index() == hop.hops()
        ? completedFuture(hop.index())
        : send(
            hop.mode() == Mode.WITHOUT_DEADLINE
                ? clients.forRequest(MeshRequest.of(hop.replyTo()).withoutDeadline())
                : clients,
            hop.route(),
            hop.index() + 1,
            hop.hops(),
            hop.mode());
  }

  private static CompletionStage<Integer> send(
      ServiceClients clients, List<String> route, int index, int hops, Mode mode) {
    String name = route.get(index % route.size());
    ServiceClient<Command> client = clients.client(contract(name));
    client = name.equals("entity") ? client.forKey("key") : client;
    client = mode == Mode.DETACHED ? client.detached(Duration.ofSeconds(60)) : client;
    return client.<Integer>ask(replyTo -> new Hop(route, index, hops, mode, replyTo));
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(60, SECONDS).join();
  }
}
