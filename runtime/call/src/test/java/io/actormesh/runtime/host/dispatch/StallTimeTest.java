package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallTimeTest {

  private static final long MILLIS = 1_000_000;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "sleeps,                    TIMED_WAITING, true,  0,  16, 160",
    "computes between locks,    BLOCKED,       true,  12, 16, 160",
    "reads from a socket,       RUNNABLE,      true,  0,  16, 160",
    "computes,                  RUNNABLE,      false, 16, 16, 20",
    "waits for a core,          RUNNABLE,      false, 0,  16, 20",
    "computes in native code,   RUNNABLE,      true,  8,  16, 20",
    "is sampled after a pause,  WAITING,       true,  0,  400, 200",
  })
  void waitingCountsFullyAndComputingOneEighth(
      String handler,
      Thread.State state,
      boolean blocked,
      long cpuMillis,
      long intervalMillis,
      long expectedMillis) {
    StallTime time = new StallTime();
    long first = time.add(intervalMillis * MILLIS, state, blocked, 0);

    long last = first;
    for (int sample = 1; sample <= 10; sample++) {
      last = time.add(intervalMillis * MILLIS, state, blocked, sample * cpuMillis * MILLIS);
    }

    assertThat(last - first).as(handler).isEqualTo(expectedMillis * MILLIS);
  }
}
