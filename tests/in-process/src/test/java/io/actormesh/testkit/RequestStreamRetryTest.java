package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.ElementConsumer.Command;
import io.actormesh.testkit.ElementConsumer.ReceivedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the retry of a call with a request stream when the node that received the call crashes. */
@MeshTest(
    nodes = 4,
    config = "actormesh.services.mill.operations.grind { idempotent = true, max-attempts = 3 }")
@Tag("extended")
class RequestStreamRetryTest {

  private static final int ELEMENTS = 100;
  private static final int SUM = ELEMENTS * (ELEMENTS + 1) / 2;

  /** The number of request streams from which at least one element has been pulled. */
  private final AtomicInteger startedStreams = new AtomicInteger();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index > 0) {
      node.host(ElementConsumer.CONTRACT, () -> ElementConsumer.create(index));
    }
  }

  /**
   * A call can be retried on another node only until the first element of its stream has been
   * requested.
   */
  @Test
  void callIsRetriedOnlyUntilFirstElementIsRequested(MeshCluster mesh) throws Exception {
    ServiceClient<Command> mill = mesh.client(ElementConsumer.CONTRACT);
    List<CompletableFuture<Integer>> nonIdempotentCalls = new ArrayList<>();
    CompletableFuture<Integer> idempotentCall =
        mill.<Integer>ask(r -> new ElementConsumer.Grind("ground", numbers(), r))
            .toCompletableFuture();
    ReceivedCall first = awaitReceived("ground", 1);
    while (ElementConsumer.RECEIVED.stream()
        .noneMatch(call -> call.label().equals("sold") && call.nodeIndex() == first.nodeIndex())) {
      nonIdempotentCalls.add(
          mill.<Integer>ask(r -> new ElementConsumer.Sell("sold", numbers(), r))
              .toCompletableFuture());
      awaitReceived("sold", nonIdempotentCalls.size());
    }

    mesh.kill(mesh.node(first.nodeIndex()));

    ReceivedCall second = awaitReceived("ground", 2);
    assertThat(second.nodeIndex()).isNotEqualTo(first.nodeIndex());
    assertThat(
            catchThrowable(
                () -> nonIdempotentCalls.get(nonIdempotentCalls.size() - 1).get(20, SECONDS)))
        .as("a non-idempotent call that may have run is not retried")
        .hasCauseInstanceOf(EndpointLost.class);
    assertThat(startedStreams).hasValue(0);

    second.readLimit().complete(3);
    await().atMost(20, SECONDS).untilAtomic(startedStreams, org.hamcrest.Matchers.is(1));
    mesh.kill(mesh.node(second.nodeIndex()));

    assertThat(catchThrowable(() -> idempotentCall.get(20, SECONDS)))
        .hasCauseInstanceOf(EndpointLost.class);
    CompletableFuture<Integer> last =
        mill.<Integer>ask(r -> new ElementConsumer.Grind("last", numbers(), r))
            .toCompletableFuture();
    awaitReceived("last", 1).readLimit().complete(0);
    assertThat(last).succeedsWithin(20, SECONDS).isEqualTo(SUM);
    assertThat(ElementConsumer.RECEIVED)
        .filteredOn(call -> call.label().equals("ground"))
        .hasSize(2);
    assertThat(ElementConsumer.RECEIVED)
        .filteredOn(call -> call.label().equals("sold"))
        .hasSameSizeAs(nonIdempotentCalls);
  }

  /**
   * Waits until a call with the given label has been received {@code times} times, and returns the
   * last of these attempts.
   */
  private static ReceivedCall awaitReceived(String label, int times) {
    List<ReceivedCall> all = new ArrayList<>();
    await()
        .atMost(20, SECONDS)
        .until(
            () -> {
              all.clear();
              ElementConsumer.RECEIVED.stream()
                  .filter(call -> call.label().equals(label))
                  .forEach(all::add);
              return all.size() >= times;
            });
    return all.get(times - 1);
  }

  private Source<Integer, NotUsed> numbers() {
    return Source.range(1, ELEMENTS)
        .map(
            number -> {
              if (number == 1) {
                startedStreams.incrementAndGet();
              }
              return number;
            });
  }
}
