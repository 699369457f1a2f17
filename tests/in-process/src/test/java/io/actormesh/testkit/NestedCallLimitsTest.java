package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that nested calls exceed only the default limits if {@code exempt-nested-calls} is off. */
@MeshTest(
    config =
        """
        actormesh.node.exempt-nested-calls = off
        actormesh.services {
          default { deadline = 60 s, throttle.shadow = on }
          pooled { execution = blocking, blocking-threads = 1 }
          bounded.throttle.instance-in-flight = 1
        }
        """)
@Tag("full")
class NestedCallLimitsTest {

  sealed interface Command {}

  /** Sends the next call without waiting for it, and then works. */
  record Work(int left, ActorRef<Integer> replyTo) implements Command {}

  /** Waits for a call to its own service, unless it is that nested call. */
  record Join(boolean nested, ActorRef<Integer> replyTo) implements Command {}

  private static final AtomicInteger RUNNING = new AtomicInteger();
  private static final AtomicInteger MAX_RUNNING = new AtomicInteger();
  private static final CountDownLatch ALL_THREADS = new CountDownLatch(200);
  private static volatile CountDownLatch finished = new CountDownLatch(0);

  private final MeshCluster mesh;

  NestedCallLimitsTest(MeshCluster mesh) {
    this.mesh = mesh;
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    Stream.of("pooled", "bounded", "unbounded")
        .forEach(name -> node.hostWith(contract(name), clients -> functions(name, clients)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pooled", "bounded"})
  void configuredLimitIsNotExceeded(String service) throws InterruptedException {
    MAX_RUNNING.set(0);
    finished = new CountDownLatch(3);

    var unused = mesh.client(contract(service)).ask(Work::new, 2);

    assertThat(finished.await(60, SECONDS)).isTrue();
    assertThat(MAX_RUNNING).hasValue(1);
  }

  @Test
  void defaultLimitsDoNotDeadlock() {
    var client = mesh.client(contract("unbounded"));

    var calls = IntStream.range(0, 300).mapToObj(i -> client.ask(Join::new, false)).toList();

    assertThat(calls)
        .map(call -> call.toCompletableFuture().orTimeout(60, SECONDS).join())
        .containsOnly(1);
  }

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  private static Behavior<Command> functions(String name, ServiceClients clients) {
    return clients
        .handlers(contract(name))
        .on(
            Work.class,
            Work::replyTo,
            (work, bound) -> {
              MAX_RUNNING.accumulateAndGet(RUNNING.incrementAndGet(), Math::max);
              if (work.left() > 0) {
                var unused = bound.client(contract(name)).ask(Work::new, work.left() - 1);
              }
              // Outlast the 50 ms after which an instance counts as stalled.
              Thread.sleep(300);
              RUNNING.decrementAndGet();
              finished.countDown();
              return work.left();
            })
        .on(
            Join.class,
            Join::replyTo,
            (join, bound) -> {
              if (join.nested()) {
                return 1;
              }
              ALL_THREADS.countDown();
              ALL_THREADS.await();
              return bound.client(contract(name)).ask(Join::new, true).toCompletableFuture().join();
            })
        .build();
  }
}
