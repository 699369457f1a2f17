package io.actormesh.runtime.external.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetryAfterTest {

  private static final Instant NOW = Instant.parse("2027-01-05T08:00:00Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "30",
        "Tue, 05 Jan 2027 08:00:30 GMT",
        "Tuesday, 05-Jan-27 08:00:30 GMT",
        "Tue Jan  5 08:00:30 2027",
        "Tue, 05 Jan 2027 08:00:30 UTC",
        "Tue, 05 Jan 2027 17:00:30 +0900",
        "Tue, 05 Jan 2027 03:00:30 GMT-05:00"
      })
  void readsTheSameDelayFromEverySpelling(String value) {
    assertThat(RetryAfter.of(new DefaultHttpHeaders().set("Retry-After", value), NOW))
        .isEqualTo(Duration.ofSeconds(30));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "soon", "Tue, 05 Jan 2027 17:00:30 JST", "05 Jan 2027 17:00:30 +9900"})
  void ignoresAValueThatNamesNoInstant(String value) {
    assertThat(RetryAfter.of(new DefaultHttpHeaders().set("Retry-After", value), NOW)).isNull();
  }
}
