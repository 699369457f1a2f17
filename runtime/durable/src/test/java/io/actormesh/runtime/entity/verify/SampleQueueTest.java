package io.actormesh.runtime.entity.verify;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.state.StoredSnapshots.Comparison;
import io.actormesh.runtime.state.StoredSnapshots.Outcome;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SampleQueueTest {

  private static final int PAGE = 500;

  private final VirtualTime time = new VirtualTime();
  private final List<String> verified = new ArrayList<>();
  private final SampleQueue queue =
      new SampleQueue(
          key -> completedStage(new Pages(Integer.parseInt(key))),
          (key, verdict) -> verified.add(key),
          task -> time.after(0, task),
          time);
  private long events;

  /** A replay with a number of pages, which fails if that is negative. */
  private final class Pages implements Comparison {
    private int remaining;

    Pages(int pages) {
      remaining = pages;
    }

    @Override
    public long advance() {
      if (remaining < 0) {
        throw new IllegalStateException("The database is down");
      }
      remaining--;
      events += PAGE;
      return PAGE;
    }

    @Override
    public Optional<Verdict> verdict() {
      return Optional.of(Verdict.of("", Outcome.EQUAL, "")).filter(any -> remaining == 0);
    }
  }

  @Test
  void replaysABurstImmediatelyAndThenKeepsToItsRate() {
    time.advance(Duration.ofDays(1));
    queue.offer("1");
    queue.offer("1000000");

    time.advance(Duration.ofMillis(1));
    assertThat(verified).containsExactly("1");
    assertThat(events).isEqualTo(SampleQueue.BURST_EVENTS + PAGE);

    time.advance(Duration.ofSeconds(100));
    assertThat(events)
        .isEqualTo(SampleQueue.BURST_EVENTS + PAGE + 100 * SampleQueue.EVENTS_PER_SECOND);
  }

  @Test
  void survivesAFailureDropsExcessOffersAndThenIsIdle() {
    queue.offer("-1");
    IntStream.rangeClosed(1, 1000).forEach(pages -> queue.offer(Integer.toString(pages)));

    time.advance(Duration.ofDays(1));

    assertThat(verified).hasSize(31).startsWith("1", "2");
    assertThat(time.pendingTimers()).isZero();
  }
}
