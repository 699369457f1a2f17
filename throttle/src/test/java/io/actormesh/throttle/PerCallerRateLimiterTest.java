package io.actormesh.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Allocations;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PerCallerRateLimiterTest {

  private static final long MILLI = 1_000_000;

  /** Ten permits per second with a burst of three. */
  private static final Rate TEN_PER_SECOND = new Rate(10, Duration.ofSeconds(1), 3);

  private final PerCallerRateLimiter rates =
      new PerCallerRateLimiter("rate", () -> TEN_PER_SECOND, -7);

  private static Work from(int caller) {
    return new Work() {
      @Override
      public int flow() {
        return caller;
      }
    };
  }

  private boolean admits(int caller, long now) {
    return rates.tryAcquire(from(caller), now).admitted();
  }

  @Test
  void rateAppliesPerCaller() {
    for (int caller = 0; caller < 1000; caller++) {
      assertThat(rates.remaining(from(caller), 0)).isEqualTo(3);
      for (int i = 0; i < 3; i++) {
        assertThat(admits(caller, 0)).isTrue();
      }
      assertThat(admits(caller, 0)).isFalse();
      assertThat(rates.remaining(from(caller), 0)).isZero();
    }
    assertThat(admits(17, 100 * MILLI)).isTrue();
    assertThat(admits(17, 100 * MILLI)).isFalse();
  }

  @Test
  void limiterWithOneCallerTakesLittleMemory() {
    long bytes =
        Allocations.bytesOf(
            () -> {
              var rate = new PerCallerRateLimiter("rate", () -> TEN_PER_SECOND, 0);
              var concurrency = new PerCallerConcurrencyLimiter("concurrency", () -> 1);
              assertThat(rate.tryAcquire(from(1), 0).admitted()).isTrue();
              assertThat(concurrency.tryAcquire(from(1), 0).admitted()).isTrue();
            });

    assertThat(bytes).isLessThan(32_000);
  }

  @Test
  void matchesOneRateLimiterPerCaller() {
    Random random = new Random(9);
    RateLimiter[] reference = new RateLimiter[200];
    for (int caller = 0; caller < reference.length; caller++) {
      reference[caller] = new RateLimiter("rate", TEN_PER_SECOND, 0);
    }
    int mismatches = 0;
    for (long now = 0; now < 100_000 * MILLI; now += MILLI) {
      int caller = random.nextInt(reference.length);
      boolean admitted = reference[caller].tryAcquire(Work.ONE, now).admitted();
      mismatches += admitted == admits(caller, now) ? 0 : 1;
    }
    assertThat(mismatches).isZero();
  }

  @Test
  void reportsRetryAfterAndRefundsUnusedPermits() {
    for (int i = 0; i < 3; i++) {
      assertThat(admits(1, 0)).isTrue();
    }
    Refused refused = (Refused) rates.tryAcquire(from(1), 0);
    assertThat(refused.retryAfter()).isBetween(Duration.ofMillis(100), Duration.ofMillis(113));
    assertThat(refused.value()).isEqualTo(10);
    rates.release(from(1), Outcome.UNUSED, 0, 0);
    assertThat(admits(1, 0)).isTrue();
    assertThat(admits(1, 0)).isFalse();
  }

  @Test
  void forcedChargeDelaysLaterRequests() {
    Work large =
        new Work() {
          @Override
          public long cost() {
            return 8;
          }

          @Override
          public int flow() {
            return 1;
          }
        };
    rates.charge(large, 0);
    assertThat(rates.remaining(from(1), 0)).isEqualTo(-5);
    assertThat(rates.remaining(from(2), 0)).isEqualTo(3);
    assertThat(admits(1, 599 * MILLI)).isFalse();
    assertThat(admits(1, 600 * MILLI)).isTrue();
    assertThat(admits(1, 600 * MILLI)).isFalse();
  }

  @Test
  void manyCallersBelowTheirRateAreRarelyRejected() {
    PerCallerRateLimiter tens =
        new PerCallerRateLimiter("rate", () -> new Rate(10, Duration.ofSeconds(1), 10), 0);
    Random random = new Random(3);
    int rejected = 0;
    int all = 200_000;
    for (int i = 0; i < all; i++) {
      // Each of the 20,000 callers sends five requests per second.
      if (!tens.tryAcquire(from(random.nextInt(20_000)), i * MILLI / 100).admitted()) {
        rejected++;
      }
    }
    assertThat(rejected).isLessThan(all / 10_000);
  }

  @Test
  void refundDoesNotBenefitCallerSharingSlot() {
    int other = 2;
    while (slots(other).noneMatch(slot -> slots(1).anyMatch(own -> own == slot))) {
      other++;
    }
    while (admits(1, 0)) {}
    for (int i = 0; i < 100; i++) {
      assertThat(admits(other, 0)).isTrue();
      rates.release(from(other), Outcome.UNUSED, 0, 0);
    }
    assertThat(admits(1, 0)).isFalse();
  }

  private static IntStream slots(int caller) {
    return IntStream.range(0, SketchSlots.SLOTS_PER_CALLER)
        .map(index -> SketchSlots.slot(SketchSlots.of(caller), index));
  }

  @Test
  void concurrentThreadsDoNotExceedBurst() throws InterruptedException {
    PerCallerRateLimiter slow =
        new PerCallerRateLimiter("rate", () -> new Rate(1, Duration.ofHours(1), 10_000), 0);
    LongAdder admitted = new LongAdder();
    CountDownLatch done = new CountDownLatch(4);
    ExecutorService threads = Executors.newFixedThreadPool(4);
    for (int i = 0; i < 4; i++) {
      threads.execute(
          () -> {
            for (int iteration = 0; iteration < 5_000; iteration++) {
              if (slow.tryAcquire(from(5), 0).admitted()) {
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

  /** Acquires permits until the limiter rejects, and returns the number acquired. */
  private static int acquireAll(PerCallerRateLimiter limiter, long now) {
    int admitted = 0;
    while (limiter.tryAcquire(from(7), now).admitted()) {
      admitted++;
    }
    return admitted;
  }

  @Test
  void raisedRateAppliesImmediatelyAfterBurstIsExhausted() {
    AtomicReference<Rate> rate = new AtomicReference<>(new Rate(1, Duration.ofSeconds(1), 60));
    PerCallerRateLimiter limiter = new PerCallerRateLimiter("rate", rate::get, 0);
    assertThat(acquireAll(limiter, 0)).isEqualTo(60);
    rate.set(new Rate(1_000, Duration.ofSeconds(1), 1_000));
    assertThat(acquireAll(limiter, 0)).isEqualTo(940);
  }

  @Test
  void loweredRateCapsDebtAtNewBurst() {
    AtomicReference<Rate> rate =
        new AtomicReference<>(new Rate(1_000, Duration.ofSeconds(1), 1_000));
    PerCallerRateLimiter limiter = new PerCallerRateLimiter("rate", rate::get, 0);
    assertThat(acquireAll(limiter, 0)).isEqualTo(1_000);
    rate.set(new Rate(1, Duration.ofSeconds(1), 2));
    assertThat(acquireAll(limiter, 0)).isZero();
    assertThat(acquireAll(limiter, 1_000 * MILLI)).isEqualTo(1);
    assertThat(acquireAll(limiter, 3_000 * MILLI)).isEqualTo(2);
  }
}
