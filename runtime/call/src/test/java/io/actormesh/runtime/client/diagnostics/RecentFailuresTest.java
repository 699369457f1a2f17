package io.actormesh.runtime.client.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import org.junit.jupiter.api.Test;

class RecentFailuresTest {

  private static final long MILLIS = 1_000_000;

  private final RecentFailures failures = new RecentFailures(0);

  @Test
  void frequentFailureCodeIsSampledWithoutEvictingOtherCodes() {
    fail(FailureCode.NO_ROUTE, 0);
    for (int i = 0; i < 10_000; i++) {
      fail(FailureCode.OVERLOADED, i * MILLIS);
    }

    assertThat(failures.latest())
        .hasSize(21)
        .extracting(FailedCall::atNanos)
        .startsWith(9_900 * MILLIS, 9_800 * MILLIS)
        .endsWith(0L);
    assertThat(failures.latest().get(0).suppressed()).isEqualTo(99);
    assertThat(failures.latest().get(20).detail().code()).isEqualTo(FailureCode.NO_ROUTE);
  }

  private void fail(FailureCode code, long now) {
    long suppressed = failures.trySample(code, now);
    if (suppressed >= 0) {
      FailureDetail detail = FailureDetail.of(code, "stock", "reserve", "It failed.");
      failures.add(new FailedCall(now, "cart", 5 * MILLIS, "", detail, "", null, suppressed));
    }
  }
}
