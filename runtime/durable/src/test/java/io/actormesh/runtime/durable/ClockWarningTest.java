package io.actormesh.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockWarningTest {

  private final VirtualTime time = new VirtualTime();
  private final List<String> log = new ArrayList<>();
  private final ClockWarning warning = new ClockWarning(time, log::add);

  @Test
  void warningNamesTheDifferenceAndTheFixUntilTheClocksAgree() {
    warning.update(Duration.ofHours(2));
    assertThat(warning.current().orElseThrow()).contains("7200.0 s ahead of", "NTP");

    warning.update(Duration.ofMillis(-1500));
    assertThat(warning.current().orElseThrow()).contains("1.5 s behind");

    warning.update(Duration.ofSeconds(1));
    assertThat(warning.current()).isEmpty();
  }

  @Test
  void flappingClockIsLoggedOncePerMinute() {
    for (int second = 0; second < 120; second++) {
      warning.update(Duration.ofHours(second % 2 == 0 ? 2 : 0));
      time.advance(Duration.ofSeconds(1));
    }

    assertThat(log).hasSize(2);
  }
}
