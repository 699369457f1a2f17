package io.actormesh.runtime.ingress.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallTimerTest {

  private static final long SECOND = 1_000_000_000L;
  private static final int BYTES_PER_SECOND = 16_384;

  /** The virtual time, which overflows during each test. */
  private long now = Long.MAX_VALUE - SECOND;

  private final List<Long> scheduledSeconds = new ArrayList<>();
  private final StallTimer timer =
      new StallTimer(
          new ReadDeadline(Duration.ofSeconds(30), BYTES_PER_SECOND, now),
          () -> now,
          nanos -> scheduledSeconds.add(nanos / SECOND));

  @Test
  void blockedClientStallsAfterTheReadTimeAndTheTimeout() {
    timer.onWrite(10 * BYTES_PER_SECOND);

    now += 39 * SECOND;
    assertThat(timer.hasStalled(true)).isFalse();
    now += SECOND;
    assertThat(timer.hasStalled(true)).isTrue();
    assertThat(scheduledSeconds).containsExactly(40L, 1L);
  }

  @Test
  void clientHasTheTimeoutBeforeTheFirstWrite() {
    assertThat(timer.hasStalled(true)).isFalse();
    now += 29 * SECOND;
    assertThat(timer.hasStalled(true)).isFalse();
    now += SECOND;
    assertThat(timer.hasStalled(true)).isTrue();
  }

  @Test
  void manyWritesShareOneTask() {
    for (int i = 0; i < 20; i++) {
      timer.onWrite(BYTES_PER_SECOND);
      now += SECOND;
    }
    assertThat(scheduledSeconds).containsExactly(31L);

    now += 11 * SECOND;
    assertThat(timer.hasStalled(true)).isFalse();
    assertThat(scheduledSeconds).containsExactly(31L, 19L);
    assertThat(timer.nanosSinceWrite()).isEqualTo(12 * SECOND);
  }

  @Test
  void idleStreamHasNoTaskUntilItsNextWrite() {
    timer.onWrite(0);
    now += 1000 * SECOND;

    assertThat(timer.hasStalled(false)).isFalse();
    assertThat(scheduledSeconds).containsExactly(30L);

    timer.onWrite(BYTES_PER_SECOND);
    assertThat(scheduledSeconds).containsExactly(30L, 31L);
  }

  @Test
  void slowClientStallsAlthoughItAcceptsWrites() {
    timer.onUnboundedWrite(BYTES_PER_SECOND);
    now += 21 * SECOND;
    timer.onAccepted();
    timer.onUnboundedWrite(BYTES_PER_SECOND);

    now += 10 * SECOND;
    assertThat(timer.hasStalled(true)).isFalse();
    now += SECOND;
    assertThat(timer.hasStalled(true)).isTrue();
  }

  @Test
  void timeForAnUnboundedWriteDoesNotApplyToTheNextWrite() {
    timer.onUnboundedWrite(4 * ReadDeadline.MAX_BUFFERED_BYTES);
    timer.onAccepted();
    timer.onUnboundedWrite(BYTES_PER_SECOND);

    assertThat(scheduledSeconds).containsExactly(4096L, 1024L + 30);
  }
}
