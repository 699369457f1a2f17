package io.actormesh.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.SharedLimit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultLimitsTest {
  private static ResourceLimits heapOf(long mib) {
    return new ResourceLimits(mib << 20, mib << 20, 1 << 20);
  }

  private static long grantedToOneCaller(int value) {
    SharedLimit limit = new SharedLimit("limit", value, true, holder -> {});
    return IntStream.range(0, value)
        .filter(i -> limit.tryAcquire(Claimant.of("shop", "poll", 1), 1, 0) != null)
        .count();
  }

  @ParameterizedTest
  @CsvSource({"32, 1024", "512, 5000", "65536, 10000"})
  void oneCallerCanWaitWithThousandsOfRequests(int mib, long expected) {
    ResourceLimits jvm = heapOf(mib);
    DefaultLimits limits = DefaultLimits.of(jvm);
    int connections = Math.min(16_384, jvm.ingressConnectionsByHeap(false));

    assertThat(grantedToOneCaller(limits.calls())).isBetween(expected, 16_384L);
    assertThat(grantedToOneCaller(DefaultLimits.ingressRequests(connections)))
        .isGreaterThan(expected);
    assertThat(grantedToOneCaller(limits.movingCalls())).isGreaterThan(512);
    assertThat(grantedToOneCaller(limits.externalCalls())).isGreaterThan(256);
  }
}
