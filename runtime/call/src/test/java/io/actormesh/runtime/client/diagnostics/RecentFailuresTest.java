package io.actormesh.runtime.client.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentFailuresTest {

  private static final long MILLIS = 1_000_000;

  private final RecentFailures failures = new RecentFailures();

  @Test
  void frequentFailureIsSampledWithoutEvictingOtherCodesOrServices() {
    fail("stock", FailureCode.NO_ROUTE, 0);
    fail("price", FailureCode.OVERLOADED, 1);
    for (int i = 0; i < 10_000; i++) {
      fail("stock", FailureCode.OVERLOADED, i * MILLIS);
    }

    List<FailedCall> all = failures.latest(call -> true, 100);
    assertThat(all)
        .hasSize(22)
        .extracting(FailedCall::atNanos)
        .startsWith(9_900 * MILLIS, 9_800 * MILLIS)
        .endsWith(1L, 0L);
    assertThat(all.get(0).suppressed()).isEqualTo(99);
    assertThat(failures.latest(call -> true, 3))
        .extracting(FailedCall::atNanos)
        .containsExactly(9_900 * MILLIS, 1L, 0L);
  }

  @Test
  void thousandsOfServicesKeepOneRecordEach() {
    for (int i = 0; i < 30_000; i++) {
      fail("s" + i % 3000, FailureCode.OVERLOADED, i * MILLIS);
    }

    assertThat(failures.latest(call -> true, 30_000)).hasSize(3000);
    assertThat(failures.latest(call -> call.detail().service().equals("s0"), 60)).hasSize(1);
  }

  private void fail(String service, FailureCode code, long now) {
    long suppressed = failures.trySample(service, code, now);
    if (suppressed >= 0) {
      FailureDetail detail = FailureDetail.of(code, service, "reserve", "It failed.");
      failures.add(
          service, new FailedCall(now, "cart", 5 * MILLIS, "", detail, "", null, suppressed));
    }
  }
}
