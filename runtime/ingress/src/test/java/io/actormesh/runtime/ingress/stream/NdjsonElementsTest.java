package io.actormesh.runtime.ingress.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.memory.BufferBudget;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Checks that a partial line never stays in memory without being charged to the budget. */
class NdjsonElementsTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final int BUDGET_BYTES = 1 << 20;
  private static final ByteString PARTIAL_LINE = ByteString.fromString("x".repeat(400_000));

  private final BufferBudget budget = new BufferBudget("buffers", BUDGET_BYTES, () -> 0);
  private final CompletableFuture<Object> bodyFailure = new CompletableFuture<>();
  private final AtomicInteger decodedLines = new AtomicInteger();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void evictedStreamFailsInsteadOfBufferingFurtherChunks() {
    BoundedSourceQueue<ByteString> body = startWithPartialLine().first();

    budget.openPinned().add(BUDGET_BYTES / 2);
    await().until(() -> budget.usage().used() == BUDGET_BYTES / 2);
    var unused = body.offer(PARTIAL_LINE);

    await().until(bodyFailure::isCompletedExceptionally);
  }

  @Test
  void evictedStreamDoesNotEmitTheRestOfItsPartialLine() {
    BoundedSourceQueue<ByteString> body = startWithPartialLine().first();

    budget.openPinned().add(BUDGET_BYTES / 2);
    var unused = body.offer(ByteString.fromString("rest\n"));

    await().until(bodyFailure::isCompletedExceptionally);
    assertThat(decodedLines).hasValue(0);
  }

  @Test
  void partialLineIsFreedWhileTheRestOfACanceledBodyIsDiscarded() {
    startWithPartialLine().second().shutdown();

    await().until(() -> budget.usage().used() == 0);
    assertThat(bodyFailure).isNotDone();
  }

  private Pair<BoundedSourceQueue<ByteString>, UniqueKillSwitch> startWithPartialLine() {
    NdjsonElements elements =
        new NdjsonElements(
            (json, number) -> decodedLines.incrementAndGet(),
            bodyFailure,
            budget.open(() -> {}).newClaim(),
            BUDGET_BYTES,
            BUDGET_BYTES,
            Duration.ofHours(1));
    Pair<BoundedSourceQueue<ByteString>, UniqueKillSwitch> stream =
        Source.<ByteString>queue(4)
            .via(elements)
            .viaMat(KillSwitches.single(), Keep.both())
            .to(Sink.ignore())
            .run(KIT.system());
    var unused = stream.first().offer(PARTIAL_LINE);
    await().until(() -> budget.usage().used() > 0);
    return stream;
  }
}
