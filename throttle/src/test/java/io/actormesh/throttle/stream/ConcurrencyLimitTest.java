package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limit;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Shadow;
import io.actormesh.throttle.Work;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.testkit.TestPublisher;
import org.apache.pekko.stream.testkit.TestSubscriber;
import org.apache.pekko.stream.testkit.javadsl.TestSink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ConcurrencyLimitTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private final Map<String, CompletableFuture<String>> futures = new ConcurrentHashMap<>();
  private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();

  /** A fixed limit of two that records the outcome of each element. */
  private final Limit recordingLimit =
      new Limit() {
        @Override
        public int value() {
          return 2;
        }

        @Override
        public void ended(Work work, Outcome outcome, long latencyNanos, int inFlight, long now) {
          outcomes.add(outcome);
        }
      };

  private final ConcurrencyLimiter limiter = new ConcurrencyLimiter("workers", recordingLimit);

  private Flow<String, String, NotUsed> flow() {
    return ConcurrencyLimit.flow(
        limiter,
        System::nanoTime,
        element -> futures.computeIfAbsent(element, e -> new CompletableFuture<>()));
  }

  private Pair<TestPublisher.Probe<String>, TestSubscriber.Probe<String>> run() {
    return STREAMS.run(flow());
  }

  /** Waits until processing of the element has started and returns its future. */
  private CompletableFuture<String> awaitStarted(String element) {
    await().until(() -> futures.containsKey(element));
    return requireNonNull(futures.get(element));
  }

  private void finish(String element) {
    awaitStarted(element).complete(element.toUpperCase(Locale.ROOT));
  }

  @Test
  void processesUpToLimitConcurrentlyAndPreservesOrder() {
    var streams = run();
    streams.second().request(10);
    streams.first().sendNext("a").sendNext("b");
    await().until(() -> futures.size() == 2);
    assertThat(limiter.inFlight()).isEqualTo(2);
    finish("b");
    await().until(() -> limiter.inFlight() == 1);
    finish("a");
    streams.second().expectNext("A", "B");
    streams.first().sendNext("c");
    finish("c");
    streams.second().expectNext("C");
    assertThat(outcomes).containsOnly(Outcome.SUCCESS).hasSize(3);
  }

  @Test
  void backpressuresUpstreamAtLimit() {
    var streams = run();
    streams.second().request(10);
    for (String element : List.of("a", "b", "prefetched")) {
      assertThat(streams.first().expectRequest()).isEqualTo(1);
      streams.first().sendNext(element);
    }
    await().until(() -> futures.size() == 2);
    finish("b");
    await().until(() -> limiter.inFlight() == 1);
    assertThat(streams.first().pending()).as("demand while the result of b is buffered").isZero();
    assertThat(futures).doesNotContainKey("prefetched");
    finish("a");
    assertThat(streams.first().expectRequest()).isEqualTo(1);
  }

  @Test
  void waitsForPermitsHeldOutsideStream() {
    assertThat(limiter.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    assertThat(limiter.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    var streams = run();
    streams.second().request(1);
    streams.first().sendNext("a").sendComplete();
    streams.second().expectNoMessage(Streams.NO_MESSAGE_TIMEOUT);
    assertThat(futures).isEmpty();
    limiter.release(Work.ONE, Outcome.SUCCESS, 0, 0);
    finish("a");
    streams.second().expectNext("A").expectComplete();
  }

  @Test
  void completesWhenAllWorkIsDone() {
    var streams = run();
    streams.second().request(2);
    streams.first().sendNext("a").sendComplete();
    finish("a");
    streams.second().expectNext("A").expectComplete();
  }

  @Test
  void failedWorkFailsStreamAndTimeoutCountsAsDropped() {
    var failing = run();
    failing.second().request(1);
    failing.first().sendNext("a");
    awaitStarted("a").completeExceptionally(new IllegalStateException("broken"));
    assertThat(failing.second().expectError()).hasMessage("broken");
    failing.first().expectCancellation();

    var late = run();
    late.second().request(1);
    late.first().sendNext("b");
    awaitStarted("b").completeExceptionally(new TimeoutException("late"));
    assertThat(late.second().expectError()).hasMessage("late");
    assertThat(outcomes).containsExactly(Outcome.IGNORED, Outcome.DROPPED);
    assertThat(limiter.inFlight()).isZero();
  }

  @Test
  void releasesPermitWhenFunctionThrows() {
    Flow<String, String, NotUsed> throwing =
        ConcurrencyLimit.flow(
            limiter,
            System::nanoTime,
            element -> {
              throw new IllegalStateException("failed to start");
            });
    var streams = STREAMS.run(throwing);
    streams.second().request(1);
    streams.first().sendNext("a");
    assertThat(streams.second().expectError()).hasMessage("failed to start");
    assertThat(limiter.inFlight()).isZero();
  }

  @Test
  void inFlightWorkHoldsPermitAfterCancellation() {
    var streams = run();
    streams.second().request(1);
    streams.first().sendNext("a");
    await().until(() -> futures.containsKey("a"));
    streams.second().cancel();
    streams.first().expectCancellation();
    assertThat(limiter.inFlight()).isEqualTo(1);
    finish("a");
    await().until(() -> limiter.inFlight() == 0);
  }

  @Test
  void upstreamFailureFailsStreamImmediately() {
    var streams = STREAMS.run(flow());
    streams.second().request(1);
    streams.first().sendNext("a").sendError(new IllegalStateException("upstream"));
    assertThat(streams.second().expectError()).hasMessage("upstream");
  }

  @Test
  void multipleStreamsShareLimit() {
    ConcurrencyLimiter one = new ConcurrencyLimiter("one", new FixedLimit(1));
    Flow<String, String, NotUsed> flow =
        ConcurrencyLimit.flow(
            one,
            System::nanoTime,
            element -> futures.computeIfAbsent(element, e -> new CompletableFuture<>()));
    var first = STREAMS.run(flow);
    var second = STREAMS.run(flow);
    first.second().request(1);
    second.second().request(1);
    first.first().sendNext("a");
    await().until(() -> futures.containsKey("a"));
    second.first().sendNext("b");
    second.second().expectNoMessage(Streams.NO_MESSAGE_TIMEOUT);
    assertThat(futures).doesNotContainKey("b");
    finish("a");
    first.second().expectNext("A");
    finish("b");
    second.second().expectNext("B");
  }

  @Test
  void laterStreamGetsHalfOfPermitsThatAreReleasedTogether() {
    ConcurrencyLimiter shared = new ConcurrencyLimiter("shared", new FixedLimit(20));
    AtomicInteger pulled = new AtomicInteger();
    Flow<String, String, NotUsed> flow =
        ConcurrencyLimit.flow(
            shared,
            System::nanoTime,
            element -> futures.computeIfAbsent(element, e -> new CompletableFuture<>()));
    Source.range(1, 100).map(i -> "a" + i).via(flow).runWith(Sink.ignore(), STREAMS.system);
    await().until(() -> futures.size() == 20);
    Source.range(1, 100)
        .map(i -> "b" + pulled.incrementAndGet())
        .via(flow)
        .runWith(Sink.ignore(), STREAMS.system);
    await().until(() -> pulled.get() == 10);
    List.copyOf(futures.values()).forEach(future -> future.complete("done"));
    await().until(() -> futures.size() == 40);
    assertThat(futures.keySet()).filteredOn(e -> e.startsWith("b")).hasSizeGreaterThanOrEqualTo(9);
  }

  @Test
  void raisedLimitAppliesWhileNoOperationCompletes() {
    AtomicInteger limit = new AtomicInteger(1);
    Source.range(1, 100)
        .via(
            ConcurrencyLimit.flow(
                new ConcurrencyLimiter("changing", new FixedLimit(limit::get)),
                System::nanoTime,
                i -> futures.computeIfAbsent("e" + i, e -> new CompletableFuture<>())))
        .runWith(Sink.ignore(), STREAMS.system);
    await().until(() -> futures.size() == 1);
    limit.set(5);
    await().until(() -> futures.size() == 5);
  }

  @Test
  void shadowCountsExcessAndOnlyBoundsMemory() {
    Shadow shadow = new Shadow(limiter);
    var output =
        Source.range(1, 5000)
            .via(
                ConcurrencyLimit.flow(
                    shadow,
                    System::nanoTime,
                    i -> futures.computeIfAbsent("e" + i, e -> new CompletableFuture<>())))
            .runWith(TestSink.create(STREAMS.system), STREAMS.system);
    output.request(1);
    await().until(() -> futures.size() >= 1026);
    output.expectNoMessage(Streams.NO_MESSAGE_TIMEOUT);
    assertThat(futures).hasSize(1026);
    assertThat(shadow.refused()).isEqualTo(1024);
  }

  @Test
  void cancelsUpstreamWithFailureAsCause() {
    var streams = run();
    streams.second().request(1);
    streams.first().sendNext("a");
    IllegalStateException failure = new IllegalStateException("broken");
    awaitStarted("a").completeExceptionally(failure);
    streams.first().expectCancellationWithCause(failure);
  }

  @Test
  void acceptsMinimalStages() {
    var streams =
        STREAMS.run(
            ConcurrencyLimit.<String, String>unordered(
                limiter, System::nanoTime, CompletableFuture::completedStage));
    streams.second().request(1);
    streams.first().sendNext("a");
    streams.second().expectNext("a");
  }
}
