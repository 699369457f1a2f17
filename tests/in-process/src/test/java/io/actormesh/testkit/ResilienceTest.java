package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.Greeter.Greet;
import io.actormesh.testkit.Greeter.Greeting;
import io.actormesh.testkit.ServiceChain.Command;
import io.actormesh.testkit.ServiceChain.Go;
import io.actormesh.testkit.ServiceChain.Gone;
import io.actormesh.testkit.ServiceChain.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests calls across nodes when deadlines expire, instances restart and nodes leave. */
@MeshTest(
    nodes = 4,
    config =
        """
        actormesh.services {
          third.throttle.instance-in-flight = 1
          greeter.retry { budget = 0, per-second = 0 }
        }
        """)
@Tag("full")
class ResilienceTest {

  private static final int CALLER = 3;

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index != CALLER) {
      node.hostWith(
              ServiceChain.CONTRACTS.get(index), clients -> ServiceChain.create(index, clients))
          .host(Greeter.CONTRACT, Greeter::create);
    }
  }

  /**
   * The last service admits one call at a time and withholds its reply to the first call, so all
   * later calls expire in its queue.
   */
  @Test
  void callThatExpiresAtThirdHopIsNeverStarted(MeshCluster mesh) {
    ServiceClient<Command> first =
        mesh.node(CALLER).asService().client(ServiceChain.CONTRACTS.get(0));
    CompletableFuture<?> blocking = go(first, "kept", Duration.ofSeconds(60));
    await().atMost(20, SECONDS).until(() -> runs("kept").size() == 3);
    long startNanos = System.nanoTime();
    List<CompletableFuture<?>> late = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      late.add(go(first, "late", Duration.ofSeconds(2)));
    }

    await().atMost(20, SECONDS).until(() -> late.stream().allMatch(CompletableFuture::isDone));
    assertThat(late).allMatch(CompletableFuture::isCompletedExceptionally);
    // Wait until the calls have also expired on the third node. Each hop receives the remaining
    // time, so the deadline there is later than the caller's by the total transit time.
    await().atMost(20, SECONDS).until(() -> System.nanoTime() - startNanos > SECONDS.toNanos(3));
    CompletableFuture<?> next = go(first, "next", Duration.ofSeconds(60));
    runs("kept").get(2).reply().run();
    await().atMost(20, SECONDS).until(() -> runs("next").size() == 3);
    runs("next").get(2).reply().run();

    assertThat(blocking).succeedsWithin(20, SECONDS);
    assertThat(next).succeedsWithin(20, SECONDS);
    assertThat(runs("late")).extracting(Run::position).contains(1).doesNotContain(2);
    assertThat(runs("kept")).extracting(Run::position).containsExactly(0, 1, 2);
    assertThat(runs("kept"))
        .extracting(Run::remainingMicros)
        .isSortedAccordingTo((one, other) -> Long.compare(other, one))
        .allMatch(remaining -> remaining > 0 && remaining < 60_000_000);
  }

  @Test
  void callsWaitForTheOnlyInstanceWhileItIsReplaced(MeshCluster mesh) {
    ServiceClient<Command> third =
        mesh.node(CALLER).asService().client(ServiceChain.CONTRACTS.get(2));
    assertThat(go(third, "trip", Duration.ofSeconds(60))).failsWithin(20, SECONDS);

    CompletableFuture<?> next = go(third, "after", Duration.ofSeconds(60));

    await().atMost(20, SECONDS).until(() -> next.isDone() || runs("after").size() == 1);
    assertThat(next).isNotDone();
    runs("after").get(0).reply().run();
    assertThat(next).succeedsWithin(20, SECONDS);
  }

  private static CompletableFuture<Gone> go(
      ServiceClient<Command> client, String label, Duration deadline) {
    return client
        .withDeadline(deadline)
        .<Gone>askWithStatus(replyTo -> new Go(label, replyTo))
        .toCompletableFuture();
  }

  private static List<Run> runs(String label) {
    return ServiceChain.RUNS.stream().filter(run -> run.label().equals(label)).toList();
  }

  /**
   * A call that a draining node rejects has caused no load, so retrying it on another node does not
   * consume the retry budget.
   */
  @Test
  void drainLosesNoCallsEvenWithoutRetryBudget(MeshCluster mesh) {
    AtomicBoolean stopped = new AtomicBoolean();
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<Integer>> loops = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      loops.add(greet(mesh, failures, stopped, 0));
    }

    mesh.drain(mesh.node(1));

    stopped.set(true);
    assertThat(loops).allSatisfy(loop -> assertThat(loop).succeedsWithin(20, SECONDS));
    assertThat(failures).isEmpty();
    assertThat(loops).extracting(CompletableFuture::join).allMatch(calls -> calls > 10);
  }

  private static CompletableFuture<Integer> greet(
      MeshCluster mesh, Queue<Throwable> failures, AtomicBoolean stopped, int completedCalls) {
    return mesh.node(CALLER)
        .asService()
        .client(Greeter.CONTRACT)
        .<Greeting>ask(replyTo -> new Greet("Ann", replyTo))
        .handle((greeting, failure) -> failure == null || !failures.add(failure))
        .thenComposeAsync(
            succeeded ->
                stopped.get() || !succeeded
                    ? CompletableFuture.completedFuture(completedCalls + 1)
                    : greet(mesh, failures, stopped, completedCalls + 1))
        .toCompletableFuture();
  }
}
