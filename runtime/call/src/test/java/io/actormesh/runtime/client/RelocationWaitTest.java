package io.actormesh.runtime.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RelocationWaitTest {

  @Test
  void rejectedCallIsResentSoonAndThenOncePerSecond() {
    assertThat(
            IntStream.of(1, 2, 3, 6, 7, 64, 100_000)
                .mapToObj(failed -> NANOSECONDS.toMillis(RelocationWait.resendDelayNanos(failed))))
        .containsExactly(30L, 60L, 120L, 960L, 1000L, 1000L, 1000L);
  }
}
