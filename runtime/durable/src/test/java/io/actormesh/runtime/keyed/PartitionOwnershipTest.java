package io.actormesh.runtime.keyed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class PartitionOwnershipTest {

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private final VirtualTime time = new VirtualTime();
  private final PartitionOwnership ownership =
      new PartitionOwnership(
          "id", new KeyedSettings(4, Duration.ofMinutes(1), 10, 10), () -> true, false, time);

  @Test
  void waitForAnExpectedPartitionEndsAtTheTimeout() {
    ownership.expect(1, TIMEOUT);
    CompletableFuture<Done> arrival = requireNonNull(ownership.expected(1));

    time.advance(TIMEOUT.minusNanos(1));
    assertThat(arrival).isNotDone();
    time.advance(Duration.ofNanos(1));

    assertThat(arrival).isCompleted();
    assertThat(ownership.expected(1)).isNull();
  }

  @Test
  void arrivalOfThePartitionCancelsTheTimeout() {
    ownership.expect(1, TIMEOUT);
    CompletableFuture<Done> arrival = requireNonNull(ownership.expected(1));

    ownership.hold(1);

    assertThat(arrival).isCompleted();
    assertThat(time.pendingTimers()).isZero();
  }
}
