package io.actormesh.membership.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.apache.pekko.actor.Address;
import org.apache.pekko.remote.DefaultFailureDetectorRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the failure detector in virtual time, with one heartbeat per second, an acceptable
 * heartbeat pause of 3 seconds and a poll interval of 250 ms.
 */
class PauseAwareFailureDetectorTest {

  private static final int POLL_INTERVAL_MILLIS = 250;
  private static final Config CONFIG =
      ClusterConfig.of(ClusterSettings.forTests())
          .withFallback(ConfigFactory.load())
          .getConfig("pekko.cluster.failure-detector");

  private long nowMillis = 1_000_000;
  private long extensionMillis;
  private final PauseAwareFailureDetector detector =
      new PauseAwareFailureDetector(CONFIG, null, () -> nowMillis, member -> extensionMillis);

  @BeforeEach
  void receiveRegularHeartbeats() {
    for (int second = 0; second < 100; second++) {
      detector.heartbeat();
      assertThat(staysAvailableFor(Duration.ofSeconds(1))).isTrue();
    }
  }

  @Test
  void detectsMemberWithoutHeartbeats() {
    assertThat(CONFIG.getString("implementation-class"))
        .isEqualTo(PauseAwareFailureDetector.class.getName());
    assertThat(staysAvailableFor(Duration.ofSeconds(2))).isTrue();
    assertThat(staysAvailableFor(Duration.ofSeconds(3))).isFalse();
  }

  @Test
  void firstPollAfterTheAcceptablePauseSuspectsTheMember() {
    nowMillis += 5;
    detector.heartbeat();
    nowMillis -= 5;

    assertThat(staysAvailableFor(Duration.ofMillis(3_750))).isTrue();
    assertThat(staysAvailableFor(Duration.ofMillis(250))).isFalse();
  }

  @Test
  void localPauseDoesNotCountAsMissedHeartbeats() {
    nowMillis += Duration.ofMinutes(1).toMillis();
    assertThat(detector.isAvailable()).isTrue();
    detector.heartbeat();
    // The pause has not distorted the heartbeat interval statistics.
    assertThat(staysAvailableFor(Duration.ofSeconds(2))).isTrue();
    assertThat(staysAvailableFor(Duration.ofSeconds(3))).isFalse();
  }

  @Test
  void repeatedLocalPausesDelayDetection() {
    int polls = 0;
    while (detector.isAvailable()) {
      nowMillis += 2_000;
      polls++;
    }
    assertThat(polls).isBetween(6, 12);
  }

  @Test
  void starvationLengthensTheAcceptablePause() {
    extensionMillis = 20_000;
    assertThat(staysAvailableFor(Duration.ofSeconds(21))).isTrue();
    assertThat(staysAvailableFor(Duration.ofSeconds(3))).isFalse();
  }

  @Test
  void detectionResumesWhenTheStarvationEnds() {
    extensionMillis = 60_000;
    assertThat(staysAvailableFor(Duration.ofSeconds(20))).isTrue();
    extensionMillis = 0;
    assertThat(detector.isAvailable()).isFalse();
  }

  @Test
  void starvationThatIsMeasuredLateWithdrawsASuspicion() {
    assertThat(staysAvailableFor(Duration.ofSeconds(4))).isFalse();
    extensionMillis = 10_000;
    assertThat(staysAvailableFor(Duration.ofSeconds(8))).isTrue();
    assertThat(staysAvailableFor(Duration.ofSeconds(3))).isFalse();
  }

  @Test
  void extensionAppliesToTheMemberThatPekkoMonitorsWithTheDetector() {
    DefaultFailureDetectorRegistry<Address> registry =
        new DefaultFailureDetectorRegistry<>(
            () ->
                new PauseAwareFailureDetector(
                    CONFIG, null, () -> nowMillis, member -> member.equals("a:1") ? 60_000 : 0));
    Address starting = new Address("pekko", "mesh", "a", 1);
    Address ready = new Address("pekko", "mesh", "b", 1);
    registry.heartbeat(starting);
    registry.heartbeat(ready);

    for (int poll = 0; poll < 100; poll++) {
      nowMillis += POLL_INTERVAL_MILLIS;
      assertThat(registry.isAvailable(starting)).isTrue();
      var unused = registry.isAvailable(ready);
    }

    assertThat(registry.isAvailable(ready)).isFalse();
  }

  private boolean staysAvailableFor(Duration silence) {
    for (long elapsed = 0; elapsed < silence.toMillis(); elapsed += POLL_INTERVAL_MILLIS) {
      nowMillis += POLL_INTERVAL_MILLIS;
      if (!detector.isAvailable()) {
        return false;
      }
    }
    return true;
  }
}
