package io.actormesh.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

class RefusalCacheTest {

  private final RefusalCache cache = new RefusalCache(Reason.RATE, "rate");

  @Property(seed = "1")
  void retryAfterIsRoundedUpByAtMostOneEighth(
      @ForAll @LongRange(min = 1 << 16, max = 1L << 44) long nanos) {
    long hint = cache.of(1, nanos).retryAfter().toNanos();
    assertThat(hint).isBetween(nanos, nanos + nanos / 8);
  }

  @Test
  void retryAfterIsClamped() {
    assertThat(cache.of(1, -5).retryAfter()).isEqualTo(Duration.ofNanos(1 << 16));
    assertThat(cache.of(1, Long.MAX_VALUE).retryAfter()).isEqualTo(Duration.ofNanos(1L << 44));
  }

  @Test
  void reusesInstanceUntilLimitChanges() {
    Refused first = cache.of(7, 1_000_000);
    assertThat(cache.of(7, 1_000_001)).isSameAs(first);
    assertThat(cache.of(8, 1_000_000)).isNotEqualTo(first).extracting("value").isEqualTo(8L);
  }
}
