package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryPermitsTest {

  private final RecoveryPermits permits = new RecoveryPermits(50);

  private long acquireAll(String service) {
    return IntStream.range(0, 1000).filter(i -> permits.tryAcquire(service)).count();
  }

  @Test
  void onlyServiceIsNotLimited() {
    permits.join("a");

    assertThat(acquireAll("a")).isEqualTo(1000);
  }

  @Test
  void busyServicesLeavePermitsForTheOthers() {
    permits.join("a");
    permits.join("b");
    permits.join("c");

    assertThat(acquireAll("a")).isEqualTo(32);
    assertThat(acquireAll("b")).isEqualTo(12);
    assertThat(acquireAll("c")).isEqualTo(4);
    IntStream.range(0, 32).forEach(i -> permits.release("a"));
    assertThat(acquireAll("b")).isEqualTo(18);
    assertThat(acquireAll("a")).isGreaterThan(1);
  }
}
