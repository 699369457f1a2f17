package io.actormesh.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EdgeStatsTest {

  private static final EdgeId ID = new EdgeId("cart", "stock", "reserve", "n1/0");

  private final VirtualTime ticker = new VirtualTime();
  private final EdgeStats edge = new EdgeStats(ID, ticker);

  /**
   * Each number represents one call: -1 stays in flight, 0 succeeds, and a positive number fails
   * with the failure code of that ordinal.
   */
  @Property(tries = 200, seed = "1")
  void countsAgreeWithAModel(
      @ForAll @Size(max = 60) List<@IntRange(min = -1, max = 3) Integer> calls) {
    FailureCode[] codes = FailureCode.values();
    EdgeStats stats = new EdgeStats(ID, ticker);
    Map<FailureCode, Long> failures = new EnumMap<>(FailureCode.class);
    long inFlight = 0;
    for (int call : calls) {
      stats.recordStart();
      if (call < 0) {
        inFlight++;
        continue;
      }
      @Nullable FailureCode code = call == 0 ? null : codes[call];
      stats.recordEnd(code, 1000, 10, 20);
      if (code != null) {
        failures.merge(code, 1L, Long::sum);
      }
    }
    long completed = calls.size() - inFlight;
    EdgeSnapshot snapshot = stats.snapshot();
    assertThat(snapshot.started()).isEqualTo(calls.size());
    assertThat(snapshot.calls()).isEqualTo(completed);
    assertThat(snapshot.inFlight()).isEqualTo(inFlight).isEqualTo(stats.inFlight());
    assertThat(snapshot.failures()).isEqualTo(failures);
    assertThat(snapshot.requestBytes()).isEqualTo(10 * completed);
    assertThat(snapshot.replyBytes()).isEqualTo(20 * completed);
    assertThat(snapshot.latencyNanos()).isEqualTo(1000 * completed);
  }

  @Test
  void concurrentUpdatesAreNotLostAndSnapshotsAreConsistent() throws Exception {
    int threads = 6;
    int callsPerThread = 20_000;
    AtomicBoolean counting = new AtomicBoolean(true);
    ExecutorService pool = Executors.newFixedThreadPool(threads + 1);
    try {
      Future<?> reader = pool.submit(() -> readWhile(counting));
      List<Future<Void>> writers = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        writers.add(pool.submit(writer(callsPerThread)));
      }
      for (Future<Void> writer : writers) {
        writer.get();
      }
      counting.set(false);
      reader.get();
    } finally {
      pool.shutdownNow();
    }
    EdgeSnapshot snapshot = edge.snapshot();
    assertThat(snapshot.calls()).isEqualTo((long) threads * callsPerThread);
    assertThat(snapshot.failed()).isEqualTo((long) threads * callsPerThread / 4);
    assertThat(snapshot.requestBytes()).isEqualTo((long) threads * callsPerThread * 3);
    assertThat(snapshot.inFlight()).isZero();
  }

  @Test
  void ratesCoverLastTenSeconds() {
    for (int second = 0; second < 60; second++) {
      recordCalls(second < 30 ? 100 : 7, second % 2 == 0 ? 1 : 0);
      ticker.advance(Duration.ofSeconds(1));
      edge.tick();
    }
    RecentSnapshot recent = edge.snapshot().recent();
    assertThat(recent.callsPerSecond()).isCloseTo(7, within(0.001));
    assertThat(recent.failuresPerSecond()).isCloseTo(0.5, within(0.001));
  }

  @Test
  void applicationErrorsHaveSeparateRate() {
    for (int second = 0; second < 20; second++) {
      recordCalls(5, 1);
      edge.recordStart();
      edge.recordEnd(FailureCode.REJECTED, 1000, 0, 0);
      ticker.advance(Duration.ofSeconds(1));
      edge.tick();
    }
    RecentSnapshot recent = edge.snapshot().recent();
    assertThat(recent.failuresPerSecond()).isCloseTo(2, within(0.001));
    assertThat(recent.rejectedPerSecond()).isCloseTo(1, within(0.001));
  }

  @Test
  void recentPercentilesExcludeCallsOlderThanTwentySeconds() {
    recordSuccesses(100, 1_000_000_000L);
    for (int second = 0; second < 21; second++) {
      ticker.advance(Duration.ofSeconds(1));
      edge.tick();
    }
    recordSuccesses(10, 1_000_000L);
    EdgeSnapshot snapshot = edge.snapshot();
    assertThat(snapshot.recent().latency().count()).isEqualTo(10);
    assertThat(snapshot.recent().latency().percentileMicros(0.99)).isCloseTo(1000, within(125.0));
    assertThat(snapshot.latency().percentileMicros(0.99)).isCloseTo(1e6, within(0.125e6));
  }

  @Test
  void rateCoversTimeBetweenSnapshotsWithoutTicks() {
    assertThat(edge.snapshot().recent().callsPerSecond()).isZero();
    recordSuccesses(300, 1000);
    ticker.advance(Duration.ofSeconds(30));
    assertThat(edge.snapshot().recent().callsPerSecond()).isCloseTo(10, within(0.001));
    ticker.advance(Duration.ofSeconds(30));
    assertThat(edge.snapshot().recent().callsPerSecond()).isZero();
  }

  @Test
  void newEdgeDoesNotExtrapolateRate() {
    recordSuccesses(5, 1000);
    ticker.advance(Duration.ofMillis(1));
    assertThat(edge.snapshot().recent().callsPerSecond()).isCloseTo(5, within(0.001));
  }

  private void recordCalls(int calls, int failing) {
    for (int i = 0; i < calls; i++) {
      edge.recordStart();
      edge.recordEnd(i < failing ? FailureCode.DEADLINE : null, 1000, 0, 0);
    }
  }

  private void recordSuccesses(int calls, long nanos) {
    for (int i = 0; i < calls; i++) {
      edge.recordStart();
      edge.recordEnd(null, nanos, 0, 0);
    }
  }

  private Callable<Void> writer(int calls) {
    return () -> {
      for (int i = 0; i < calls; i++) {
        edge.recordStart();
        edge.recordEnd(i % 4 == 0 ? FailureCode.DEADLINE : null, 1000L * i, 3, 0);
      }
      return null;
    };
  }

  private void readWhile(AtomicBoolean counting) {
    while (counting.get()) {
      EdgeSnapshot snapshot = edge.snapshot();
      assertThat(snapshot.failed()).isLessThanOrEqualTo(snapshot.calls());
      assertThat(snapshot.calls()).isLessThanOrEqualTo(snapshot.started());
    }
  }
}
