package io.actormesh.runtime.ingress.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NewConnectionLimiterTest {

  private static final long MILLI = Duration.ofMillis(1).toNanos();

  /**
   * A limiter for 20 new connections per second. It admits a burst of two, and then one connection
   * every 50 ms.
   */
  private final NewConnectionLimiter<String> limiter = new NewConnectionLimiter<>(20, 40, 0);

  private long now;

  @Test
  void admitsBurstOfOneTenthThenAtLimitPerSecond() {
    assertThat(arrive("a", "b", "c", "d")).containsExactly(true, true, false, false);
    assertThat(limiter.waitNanos(0)).isEqualTo(50 * MILLI);
    assertThat(admitAfter(49)).isNull();
    assertThat(admitAfter(50)).isEqualTo("d");
    assertThat(admitAfter(50)).isNull();
    assertThat(admitAfter(100)).isEqualTo("c");
    assertThat(limiter.hasWaiting()).isFalse();
  }

  @Test
  void clientWithConnectionPerRequestIsNotDelayed() {
    for (int i = 0; i < 1000; i++) {
      assertThat(arrive("one")).containsExactly(true);
      limiter.refund();
      limiter.onEstablished();
    }
    assertThat(arrive("a", "b", "c")).containsExactly(true, true, false);
  }

  @Test
  void rateDropsToOneTenthAtLimit() {
    fill();

    assertThat(limiter.waitNanos(now)).isEqualTo(500 * MILLI);
    assertThat(admitAfter(499)).isNull();
    assertThat(admitAfter(500)).isEqualTo("b");
    assertThat(admitAfter(999)).isNull();
    assertThat(admitAfter(1000)).isEqualTo("a");
  }

  @Test
  void admitsNextConnectionWhenOneBecomesEstablished() {
    fill();

    limiter.onEstablished();

    assertThat(admitAfter(0)).isEqualTo("b");
    assertThat(admitAfter(499)).isNull();
  }

  @Test
  void connectionThatIsNewAgainDelaysNextAdmission() {
    fill();

    limiter.onEstablished();
    limiter.onNewAgain(now);

    assertThat(admitAfter(499)).isNull();
    assertThat(admitAfter(500)).isEqualTo("b");
  }

  @Test
  void admissionContinuesAtReducedRateWhenManyAreNewAgain() {
    for (int i = 0; i < 1000; i++) {
      limiter.onNewAgain(0);
    }

    assertThat(arrive("first", "a", "b")).containsExactly(true, false, false);
    assertThat(admitAfter(499)).isNull();
    assertThat(admitAfter(500)).isEqualTo("b");
    assertThat(admitAfter(1000)).isEqualTo("a");
  }

  @Test
  void lateAdmissionDoesNotDelayNextAdmission() {
    fill();
    limiter.onNewAgain(now);

    assertThat(admitAfter(560)).isEqualTo("b");
    assertThat(admitAfter(999)).isNull();
    assertThat(admitAfter(1000)).isEqualTo("a");
  }

  @Test
  void shortWaitIsNotReportedAsThrottling() {
    assertThat(arrive("a", "b", "c")).containsExactly(true, true, false);
    assertThat(limiter.isThrottling(now)).isFalse();
    enqueue(19);
    assertThat(limiter.isThrottling(now)).isTrue();
  }

  @Test
  void prefersConnectionThatHasReceivedData() {
    fill();

    assertThat(limiter.admitNext(now + 500 * MILLI, "a"::equals)).isEqualTo("a");
    assertThat(admitAfter(1000)).isEqualTo("b");
  }

  @Test
  void removingOldestConnectionDoesNotCountAsAdmission() {
    fill();

    assertThat(limiter.pollOldestIf("b"::equals)).isNull();
    assertThat(limiter.pollOldestIf("a"::equals)).isEqualTo("a");
    assertThat(admitAfter(499)).isNull();
    assertThat(admitAfter(500)).isEqualTo("b");
  }

  @Test
  void queueOverflowEvictsOldestConnection() {
    fill();
    enqueue(38);

    assertThat(limiter.pollExcess()).isNull();
    enqueue(1);
    assertThat(limiter.pollExcess()).isEqualTo("a");
  }

  @Test
  void queueLimitIsReducedAfterOverflowUntilQueueDrains() {
    fill();
    enqueue(39);
    assertThat(Stream.generate(limiter::pollExcess).takeWhile(Objects::nonNull)).hasSize(21);

    enqueue(1);
    assertThat(limiter.pollExcess()).isNotNull();
    while (limiter.pollOldestIf(any -> true) != null) {}
    enqueue(1);
    assertThat(limiter.pollExcess()).isNull();
    enqueue(39);
    assertThat(limiter.pollExcess()).isNull();
  }

  @Property(seed = "1")
  void admissionsNeverExceedBurstPlusRate(
      @ForAll @IntRange(min = 1, max = 1000) int maxNew,
      @ForAll List<@IntRange(min = 0, max = 500) Integer> pausesMillis) {
    NewConnectionLimiter<Integer> subject = new NewConnectionLimiter<>(maxNew, 1000, 0);
    int admitted = 0;
    for (int pause : pausesMillis) {
      now += pause * MILLI;
      for (int i = 0; i < 200; i++) {
        admitted += subject.admitOrEnqueue(i, now) ? 1 : 0;
      }
      while (subject.admitNext(now, any -> true) != null) {
        admitted++;
      }
      double seconds = now / 1e9;
      assertThat(admitted)
          .isLessThanOrEqualTo((int) (maxNew / 10.0 + maxNew * seconds * 1.001 + 1))
          .isLessThanOrEqualTo((int) (maxNew + maxNew * seconds / 10 * 1.001 + 1));
    }
  }

  private List<Boolean> arrive(String... names) {
    return Stream.of(names).map(name -> limiter.admitOrEnqueue(name, now)).toList();
  }

  /**
   * Fills the limiter to its limit of 20 new connections, admitting the last one at the current
   * time. Then queues the connections "a" and "b".
   */
  private void fill() {
    for (int i = 1; i < 20; i++) {
      limiter.onNewAgain(now);
    }
    assertThat(arrive("new", "a", "b")).containsExactly(true, false, false);
  }

  private void enqueue(int count) {
    for (int i = 0; i < count; i++) {
      assertThat(arrive("late")).containsExactly(false);
    }
  }

  private @Nullable String admitAfter(long afterMillis) {
    return limiter.admitNext(now + afterMillis * MILLI, connection -> false);
  }
}
