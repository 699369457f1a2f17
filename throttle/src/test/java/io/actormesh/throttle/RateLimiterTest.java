package io.actormesh.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class RateLimiterTest {

  private static final long MILLI = 1_000_000;

  /** Ten permits per second with a burst of three. */
  private static final Rate TEN_PER_SECOND = new Rate(10, Duration.ofSeconds(1), 3);

  private static RateLimiter limiter(Rate rate, long now) {
    return new RateLimiter("rate", rate, now);
  }

  private static boolean admits(RateLimiter limiter, long now) {
    return limiter.tryAcquire(Work.ONE, now).admitted();
  }

  private static Work workWithCost(long cost) {
    return new Work() {
      @Override
      public long cost() {
        return cost;
      }
    };
  }

  @Test
  void admitsBurstImmediatelyAndThenAtRate() {
    RateLimiter limiter = limiter(TEN_PER_SECOND, 0);
    for (int i = 0; i < 3; i++) {
      assertThat(admits(limiter, 0)).isTrue();
    }
    assertThat(admits(limiter, 0)).isFalse();
    assertThat(admits(limiter, 99 * MILLI)).isFalse();
    assertThat(admits(limiter, 100 * MILLI)).isTrue();
    assertThat(admits(limiter, 100 * MILLI)).isFalse();
  }

  @Test
  void rejectionReportsRetryAfter() {
    RateLimiter limiter = limiter(TEN_PER_SECOND.withBurst(1), 0);
    assertThat(admits(limiter, 0)).isTrue();
    Refused refused = (Refused) limiter.tryAcquire(Work.ONE, 60 * MILLI);
    assertThat(refused.reason()).isEqualTo(Reason.RATE);
    assertThat(refused.limit()).isEqualTo("rate");
    assertThat(refused.value()).isEqualTo(10);
    assertThat(refused.retryAfter()).isBetween(Duration.ofMillis(40), Duration.ofMillis(45));
    assertThat(admits(limiter, 60 * MILLI + refused.retryAfter().toNanos())).isTrue();
  }

  @Property(seed = "1")
  void matchesTokenBucket(
      @ForAll @LongRange(min = -5_000_000_000L, max = 5_000_000_000L) long start,
      @ForAll @IntRange(min = 1, max = 1000) int permits,
      @ForAll @IntRange(min = 1, max = 50) int burst,
      @ForAll @Size(max = 200) List<@IntRange(max = 20_000_000) Integer> steps) {
    RateLimiter limiter = limiter(new Rate(permits, Duration.ofSeconds(1), burst), start);
    long now = start;
    double tokens = burst;
    for (int step : steps) {
      now += step;
      tokens = Math.min(burst, tokens + step * 1e-9 * permits);
      boolean admitted = admits(limiter, now);
      // The assertion is skipped if the reference token bucket holds almost exactly one token,
      // because the limiter may round differently.
      if (Math.abs(tokens - 1) > 0.001) {
        assertThat(admitted).isEqualTo(tokens > 1);
      }
      tokens -= admitted ? 1 : 0;
    }
  }

  @Property(seed = "1")
  void admitsAllRequestsWithinRate(@ForAll @IntRange(min = 1, max = 1000) int permits) {
    RateLimiter limiter = limiter(new Rate(permits, Duration.ofSeconds(1), 1), 0);
    for (int i = 0; i < 100; i++) {
      assertThat(admits(limiter, (i * 1_000_000_000L + permits - 1) / permits + i)).isTrue();
    }
  }

  @Test
  void chargesCostOfWork() {
    RateLimiter limiter = limiter(TEN_PER_SECOND, 0);
    assertThat(limiter.tryAcquire(workWithCost(2), 0).admitted()).isTrue();
    assertThat(limiter.tryAcquire(workWithCost(2), 0).admitted()).isFalse();
    assertThat(limiter.tryAcquire(workWithCost(1), 0).admitted()).isTrue();
    assertThat(limiter.tryAcquire(workWithCost(2), 200 * MILLI).admitted()).isTrue();
  }

  @Test
  void costAboveBurstIsAdmittedWhenIdleAndDelaysLaterRequests() {
    RateLimiter limiter = limiter(TEN_PER_SECOND, 0);
    assertThat(limiter.tryAcquire(workWithCost(10), 0).admitted()).isTrue();
    assertThat(admits(limiter, 799 * MILLI)).isFalse();
    assertThat(admits(limiter, 800 * MILLI)).isTrue();
  }

  @Test
  void refundsUnusedPermits() {
    RateLimiter limiter = limiter(TEN_PER_SECOND.withBurst(1), 0);
    assertThat(admits(limiter, 0)).isTrue();
    limiter.release(Work.ONE, Outcome.SUCCESS, 0, 0);
    assertThat(admits(limiter, 0)).isFalse();
    limiter.release(Work.ONE, Outcome.UNUSED, 0, 0);
    assertThat(admits(limiter, 0)).isTrue();
  }

  @Test
  void changedRateAppliesToNextAcquire() {
    AtomicReference<Rate> setting = new AtomicReference<>(TEN_PER_SECOND.withBurst(1));
    RateLimiter limiter = new RateLimiter("rate", setting::get, 0);
    assertThat(admits(limiter, 0)).isTrue();
    setting.set(Rate.perSecond(1000).withBurst(1));
    assertThat(admits(limiter, 100 * MILLI)).isTrue();
    assertThat(admits(limiter, 101 * MILLI)).isTrue();
    assertThat(limiter.limit()).isEqualTo(1000);
  }

  @Test
  void concurrentThreadsDoNotExceedBurst() throws InterruptedException {
    RateLimiter limiter = limiter(new Rate(1, Duration.ofHours(1), 10_000), 0);
    LongAdder admitted = new LongAdder();
    CountDownLatch done = new CountDownLatch(4);
    ExecutorService threads = Executors.newFixedThreadPool(4);
    for (int i = 0; i < 4; i++) {
      threads.execute(
          () -> {
            for (int iteration = 0; iteration < 5_000; iteration++) {
              if (admits(limiter, 0)) {
                admitted.increment();
              }
            }
            done.countDown();
          });
    }
    assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
    threads.shutdown();
    assertThat(admitted.sum()).isEqualTo(10_000);
  }

  @Test
  void rejectsInvalidRates() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Rate.perSecond(0))
        .withMessageContainingAll("permits: 0", ">= 1");
    assertThatIllegalArgumentException().isThrownBy(() -> TEN_PER_SECOND.withBurst(0));
    assertThatIllegalArgumentException().isThrownBy(() -> new Rate(1, Duration.ZERO, 1));
    assertThatIllegalArgumentException().isThrownBy(() -> new Rate(2, Duration.ofNanos(1), 1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Rate(1, Duration.ofDays(365), Long.MAX_VALUE));
  }

  /** Acquires permits until the limiter rejects, and returns the number acquired. */
  private static int acquireAll(RateLimiter limiter, long now) {
    int admitted = 0;
    while (limiter.tryAcquire(Work.ONE, now).admitted()) {
      admitted++;
    }
    return admitted;
  }

  @Test
  void raisedRateAppliesImmediatelyAfterBurstIsExhausted() {
    AtomicReference<Rate> rate = new AtomicReference<>(new Rate(1, Duration.ofSeconds(1), 60));
    RateLimiter limiter = new RateLimiter("rate", rate::get, 0);
    assertThat(acquireAll(limiter, 0)).isEqualTo(60);
    rate.set(new Rate(1_000, Duration.ofSeconds(1), 1_000));
    assertThat(acquireAll(limiter, 0)).isEqualTo(940);
  }

  @Test
  void loweredRateCapsDebtAtNewBurst() {
    AtomicReference<Rate> rate =
        new AtomicReference<>(new Rate(1_000, Duration.ofSeconds(1), 1_000));
    RateLimiter limiter = new RateLimiter("rate", rate::get, 0);
    assertThat(acquireAll(limiter, 0)).isEqualTo(1_000);
    rate.set(new Rate(1, Duration.ofSeconds(1), 2));
    assertThat(acquireAll(limiter, 0)).isZero();
    assertThat(acquireAll(limiter, 1_000 * MILLI)).isEqualTo(1);
    assertThat(acquireAll(limiter, 3_000 * MILLI)).isEqualTo(2);
  }
}
