package io.actormesh.runtime.host.instance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SlowdownTest {
  private final Slowdown slowdown = new Slowdown();

  @Test
  void pauseThatDelaysConcurrentCallsIsNoSlowdown() {
    slowdown.record(true, 0, 100);
    slowdown.record(true, 1, 101);
    slowdown.record(true, 2, 102);

    assertThat(slowdown.isConfirmed()).isFalse();
  }

  @Test
  void consecutiveSlowCallsAreASlowdownUntilACallIsFast() {
    slowdown.record(true, 0, 100);
    slowdown.record(true, 150, 250);
    assertThat(slowdown.isConfirmed()).isTrue();

    slowdown.record(false, 300, 301);
    slowdown.record(true, 400, 500);
    assertThat(slowdown.isConfirmed()).isFalse();
  }
}
