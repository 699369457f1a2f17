package io.actormesh.runtime.host.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExceptionLogTest {
  private final AtomicLong nanos = new AtomicLong();
  private final ExceptionLog log = new ExceptionLog(nanos::get);

  @Test
  void frequentExceptionIsCountedAndHidesNoOtherKind() {
    assertThat(IntStream.range(0, 1000).filter(i -> log.tryLog("frequent") >= 0))
        .containsExactly(0);
    assertThat(log.tryLog("rare")).isZero();

    nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));

    assertThat(log.tryLog("frequent")).isEqualTo(999);
  }

  @Test
  void numberOfKindsIsBounded() {
    assertThat(IntStream.range(0, 1000).filter(i -> log.tryLog("kind " + i) >= 0)).hasSize(65);
  }
}
