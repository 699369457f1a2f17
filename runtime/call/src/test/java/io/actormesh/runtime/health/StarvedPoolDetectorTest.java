package io.actormesh.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class StarvedPoolDetectorTest {

  private static final long POLL_NANOS = Duration.ofMillis(200).toNanos();

  private final List<Runnable> waiting = new ArrayList<>();

  private static StarvedPoolDetector detector(Executor... executors) {
    return new StarvedPoolDetector(
        new WatchedThreads("service", "calls are delayed", List.of(executors)));
  }

  private static void poll(StarvedPoolDetector detector, int times) {
    for (int i = 0; i < times; i++) {
      detector.poll(POLL_NANOS);
    }
  }

  @Test
  void responsivePoolIsNotStarved() {
    StarvedPoolDetector detector = detector(Runnable::run);
    poll(detector, 100);
    assertThat(detector.warning()).isEmpty();
    assertThat(detector.waitedNanos()).isZero();
  }

  @Test
  void detectsOneStarvedExecutorAndItsRecovery() {
    StarvedPoolDetector detector = detector(Runnable::run, waiting::add);
    poll(detector, 5);
    assertThat(detector.warning()).isEmpty();
    poll(detector, 10);
    assertThat(detector.warning().orElseThrow())
        .contains("service thread pool is starved", "2.8 s", "calls are delayed");
    // The detector submits only one probe task, regardless of how long that task waits.
    assertThat(waiting).hasSize(1);
    waiting.remove(0).run();
    poll(detector, 1);
    assertThat(detector.warning()).isEmpty();
  }

  @Test
  void terminatedPoolIsNotStarved() {
    StarvedPoolDetector detector =
        detector(
            task -> {
              throw new RejectedExecutionException();
            });
    poll(detector, 100);
    assertThat(detector.warning()).isEmpty();
  }
}
