package io.actormesh.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExponentialBackoffTest {

  @ParameterizedTest
  @CsvSource({"-1, PT10M", "0, PT10M", "2, PT40M", "3, PT1H", "30, PT1H", "2147483647, PT1H"})
  void delayDoublesUpToTheMaximumWithoutOverflowing(int doublings, Duration expected) {
    assertThat(new ExponentialBackoff(Duration.ofMinutes(10), Duration.ofHours(1)).after(doublings))
        .isEqualTo(expected);
  }
}
