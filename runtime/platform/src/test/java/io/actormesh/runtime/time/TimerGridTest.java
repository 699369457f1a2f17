package io.actormesh.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerGridTest {

  private static final long MILLI = 1_000_000;

  /** Returns the due times within 20 s of a timer whose runs take 7 ms. */
  private static List<Long> dueMillis(long startMillis, long periodMillis) {
    List<Long> times = new ArrayList<>();
    for (long now = startMillis; now < 20_000; now += 7) {
      now = TimerGrid.dueNanos(now * MILLI, periodMillis * MILLI) / MILLI;
      times.add(now);
    }
    return times;
  }

  @Test
  void timersOfAnyPhaseShareFourWakeUpsPerSecond() {
    Set<Long> times = new HashSet<>();
    for (long period : new long[] {250, 500, 750, 1_000, 2_000}) {
      for (long start = 0; start < 1_000; start += 37) {
        times.addAll(dueMillis(start, period));
      }
    }

    assertThat(times).filteredOn(time -> time >= 5_000 && time < 15_000).hasSize(40);
  }

  @ParameterizedTest
  @ValueSource(longs = {250, 500})
  void timerThatMustNotBeLateReachesABeatAndStaysOnIt(long period) {
    for (long start = 0; start < 250; start++) {
      long due = start;
      for (int run = 0; run < 30; run++) {
        long now = Math.floorDiv(due + 9, 10) * 10 + 2;
        due = TimerGrid.precedingBeatNanos(now * MILLI, period * MILLI) / MILLI;
        assertThat(due - now).isBetween(period - Timers.MAX_BEAT_LEAD.toMillis(), period);
      }
      assertThat(due % 250).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {200, 250, 400, 500, 1_000, 2_000})
  void timerMovesOnceAndThenKeepsItsPeriod(long period) {
    for (long start = 0; start < 1_000; start++) {
      List<Long> times = dueMillis(start, period);

      assertThat(Math.abs(times.get(0) - start - period)).isLessThanOrEqualTo(period / 2);
      assertThat(Math.abs(times.get(0) - start - period)).isLessThanOrEqualTo(250);
      assertThat(times.get(5) - times.get(0)).isEqualTo(5 * period);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 50, 100, 330})
  void otherPeriodsAreNotAligned(long period) {
    assertThat(dueMillis(13, period).get(0)).isEqualTo(13 + period);
  }
}
