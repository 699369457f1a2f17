package io.actormesh.runtime.client.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.Metered;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MirrorStatsTest {

  private static final MirroredCall CALL =
      new MirroredCall("quote", "b", "n1/0", "n2/0", List.of(), 0);
  private static final byte[] REPLY = {'1'};
  private static final byte[] OTHER = {'2'};

  private final MirrorStats stats = new MirrorStats();

  @Test
  void limitsNumberOfMirroredCallsInFlight() {
    int acquired = 0;
    while (stats.tryAcquire()) {
      acquired++;
    }
    assertThat(acquired).isEqualTo(64);
    stats.recordReply(REPLY, REPLY, Set.of(), true, CALL);
    assertThat(stats.tryAcquire()).isTrue();
    stats.recordFailure(CALL, "lost");
    assertThat(stats.tryAcquire()).isTrue();
    stats.recordDropped();
    assertThat(stats.tryAcquire()).isTrue();
    assertThat(stats.tryAcquire()).isFalse();
    Metered metrics = out -> stats.writeMetrics("stock", out);
    assertThat(metrics.samples())
        .extracting(sample -> sample.labels().get("result") + " " + sample.value())
        .containsOnly("same 1.0", "different 0.0", "failed 1.0", "shed 3.0");
  }

  @Test
  void keepsMostRecentMismatches() {
    for (int i = 0; i < 30; i++) {
      assertThat(stats.tryAcquire()).isTrue();
      stats.recordReply(
          REPLY, OTHER, Set.of(), true, new MirroredCall("" + i, "", "", "", List.of(), i));
    }
    assertThat(stats.mismatches()).hasSize(20);
    assertThat(stats.mismatches().get(0).operation()).isEqualTo("29");
    assertThat(stats.mismatches().get(0).differences()).containsExactly("reply: 1 / 2");
  }
}
