package io.actormesh.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {

  private static ConcurrencyLimiter limiter(int limit) {
    return new ConcurrencyLimiter("workers", new FixedLimit(limit));
  }

  private static boolean admits(Limiter limiter) {
    return limiter.tryAcquire(Work.ONE, 0).admitted();
  }

  private static void release(Limiter limiter) {
    limiter.release(Work.ONE, Outcome.SUCCESS, 0, 0);
  }

  @Property(seed = "1")
  void inFlightEqualsAdmittedMinusReleased(
      @ForAll @IntRange(min = 1, max = 8) int limit, @ForAll List<Boolean> acquires) {
    ConcurrencyLimiter limiter = limiter(limit);
    int model = 0;
    for (boolean acquire : acquires) {
      if (acquire) {
        assertThat(admits(limiter)).isEqualTo(model < limit);
        model = Math.min(limit, model + 1);
      } else if (model > 0) {
        release(limiter);
        model--;
      }
      assertThat(limiter.inFlight()).isEqualTo(model);
      assertThat(limiter.free()).isEqualTo(limit - model);
    }
  }

  @Test
  void expendableWorkUsesAtMostThreeQuartersOfLimit() {
    ConcurrencyLimiter shared = new ConcurrencyLimiter("shared", new FixedLimit(8));
    for (int i = 0; i < 6; i++) {
      assertThat(shared.tryAcquire(Work.EXPENDABLE, 0).admitted()).isTrue();
    }
    assertThat(shared.tryAcquire(Work.EXPENDABLE, 0).admitted()).isFalse();
    assertThat(shared.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    assertThat(shared.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    assertThat(shared.tryAcquire(Work.ONE, 0).admitted()).isFalse();
    assertThat(shared.inFlight()).isEqualTo(8);
  }

  @Test
  void headroomRemainsAvailableAfterLimitIsLowered() {
    AtomicInteger limit = new AtomicInteger(20);
    ConcurrencyLimiter limiter = new ConcurrencyLimiter("workers", limit::get);
    while (admits(limiter) || limiter.tryExceed(3)) {}
    assertThat(limiter.inFlight()).isEqualTo(23);
    for (int iteration = 0; iteration < 100; iteration++) {
      release(limiter);
      assertThat(admits(limiter)).isFalse();
      assertThat(limiter.tryExceed(3)).isTrue();
    }

    limit.set(12);

    assertThat(limiter.tryExceed(3)).isFalse();
    assertThat(limiter.tryExceed(6)).isTrue();
    assertThat(limiter.inFlight()).isEqualTo(24);
  }

  @Test
  void neverExceedsLimitUnderContention() throws InterruptedException {
    ConcurrencyLimiter limiter = limiter(3);
    AtomicInteger active = new AtomicInteger();
    AtomicInteger maxActive = new AtomicInteger();
    CountDownLatch done = new CountDownLatch(4);
    ExecutorService threads = Executors.newFixedThreadPool(4);
    for (int i = 0; i < 4; i++) {
      threads.execute(
          () -> {
            for (int iteration = 0; iteration < 20_000; iteration++) {
              if (admits(limiter)) {
                maxActive.accumulateAndGet(active.incrementAndGet(), Math::max);
                active.decrementAndGet();
                release(limiter);
              }
            }
            done.countDown();
          });
    }
    assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
    threads.shutdown();
    assertThat(maxActive.get()).isBetween(1, 3);
    assertThat(limiter.inFlight()).isZero();
  }

  @Test
  void rejectionReportsLimitAndRecentLatency() {
    ConcurrencyLimiter limiter = limiter(1);
    assertThat(admits(limiter)).isTrue();
    limiter.release(Work.ONE, Outcome.SUCCESS, 0, Duration.ofMillis(40).toNanos());
    assertThat(admits(limiter)).isTrue();
    Refused refused = (Refused) limiter.tryAcquire(Work.ONE, 0);
    assertThat(refused.reason()).isEqualTo(Reason.IN_FLIGHT);
    assertThat(refused.limit()).isEqualTo("workers");
    assertThat(refused.value()).isEqualTo(1);
    assertThat(refused.retryAfter()).isBetween(Duration.ofMillis(40), Duration.ofMillis(45));
  }

  @Test
  void unmatchedReleaseThrowsAndLeavesStateUnchanged() {
    ConcurrencyLimiter limiter = limiter(1);
    assertThatIllegalStateException().isThrownBy(() -> release(limiter));
    assertThat(admits(limiter)).isTrue();
    assertThat(admits(limiter)).isFalse();
  }

  @Test
  void changedLimitAppliesToNextAcquire() {
    AtomicInteger setting = new AtomicInteger(2);
    ConcurrencyLimiter limiter = new ConcurrencyLimiter("workers", new FixedLimit(setting::get));
    assertThat(admits(limiter)).isTrue();
    assertThat(admits(limiter)).isTrue();
    setting.set(1);
    release(limiter);
    assertThat(admits(limiter)).isFalse();
    setting.set(2);
    assertThat(admits(limiter)).isTrue();
    assertThat(limiter.limit()).isEqualTo(2);
  }

  @Test
  void rejectsLimitBelowOne() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new FixedLimit(0))
        .withMessageContainingAll("limit: 0", ">= 1");
  }
}
