package io.actormesh.runtime.host.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the detection of queued calls that cannot complete before their deadline. */
class LateCallDetectorTest {

  private final LateCallDetector detector = new LateCallDetector();

  private void recordReply(int serviceMillis, int atMillis) {
    detector.recordServiceTime(nanos(serviceMillis), nanos(atMillis));
  }

  private boolean isLate(int remainingMillis, int totalMillis) {
    return detector.isLate(nanos(remainingMillis), nanos(totalMillis));
  }

  private static long nanos(int millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  @Test
  void callIsLateIfFastestRecentReplyWouldMissDeadline() {
    recordReply(300, 1000);
    recordReply(200, 1400);
    recordReply(500, 1900);
    assertThat(isLate(251, 2000)).isFalse();
    assertThat(isLate(249, 2000)).isTrue();
  }

  @Test
  void reservesOnlyRejectionTimeWithoutSamples() {
    assertThat(isLate(51, 2000)).isFalse();
    assertThat(isLate(49, 2000)).isTrue();
    assertThat(isLate(3, 16)).isFalse();
    assertThat(isLate(1, 16)).isTrue();
  }

  @Test
  void singleSlowReplyDoesNotMakeAllCallsLate() {
    recordReply(5000, 1000);
    assertThat(isLate(1000, 1000)).isFalse();
    assertThat(isLate(301, 1000)).isFalse();
    assertThat(isLate(299, 1000)).isTrue();
  }

  @Test
  void adaptsToSlowerServiceAfterTwoSeconds() {
    recordReply(1, 1000);
    recordReply(200, 1500);
    recordReply(200, 2100);
    assertThat(isLate(60, 2000)).isFalse();
    recordReply(200, 3200);
    assertThat(isLate(60, 2000)).isTrue();
  }
}
