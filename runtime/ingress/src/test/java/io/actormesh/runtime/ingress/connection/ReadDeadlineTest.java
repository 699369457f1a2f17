package io.actormesh.runtime.ingress.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReadDeadlineTest {

  private static final long SECOND = 1_000_000_000L;

  private final ReadDeadline deadline = new ReadDeadline(Duration.ofSeconds(30), 16_384, 0);

  @Test
  void timeoutStartsAfterTheTimeToReadTheWrittenBytes() {
    deadline.onWrite(4 << 20, 0);
    assertThat(deadline.remainingNanos(0)).isEqualTo((256 + 30) * SECOND);

    deadline.onWrite(16_384, 1000 * SECOND);
    assertThat(deadline.remainingNanos(1031 * SECOND)).isZero();
  }

  @Test
  void fastReadingEarnsLimitedCredit() {
    deadline.onWrite(1L << 40, 0);
    assertThat(deadline.remainingNanos(0)).isEqualTo((1024 + 30) * SECOND);
  }

  @Test
  void lagOfASlowClientAccumulatesButIdleTimeDoesNot() {
    deadline.onWrite(16_384, 0);
    deadline.onAccepted(21 * SECOND);

    deadline.onWrite(16_384, 500 * SECOND);

    assertThat(deadline.remainingNanos(500 * SECOND)).isEqualTo((30 - 20 + 1) * SECOND);
  }
}
