package io.actormesh.membership.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.test.CapturedLogs;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSizeMonitorTest {

  private static MembershipView view(int members) {
    MembershipView view = MembershipView.empty(id(0));
    for (int i = 0; i < members; i++) {
      view = view.with(new Member(id(i), MemberStatus.UP, true, Instant.EPOCH, "1.0.0", Set.of()));
    }
    return view;
  }

  private static NodeId id(int number) {
    return new NodeId("10.0.0.1:" + (1000 + number), 1);
  }

  @ParameterizedTest
  @CsvSource({"7, 9, 10", "4, 9, 10", "10, 999, 1000"})
  void warnsWhenClusterIsTooLargeForStableAfter(int seconds, int maxNodes, int tooMany) {
    ClusterSizeMonitor monitor =
        new ClusterSizeMonitor(Duration.ofSeconds(seconds), Duration.ofSeconds(5));
    assertThat(monitor.warning(maxNodes)).isEmpty();
    assertThat(monitor.warning(tooMany))
        .hasValueSatisfying(
            text -> assertThat(text).contains(tooMany + " nodes", "split-brain.stable-after"));
  }

  @Test
  void logsEachExceededSizeThresholdOnce() {
    ClusterSizeMonitor monitor =
        new ClusterSizeMonitor(Duration.ofSeconds(7), Duration.ofSeconds(5));
    try (CapturedLogs log = CapturedLogs.of(ClusterSizeMonitor.class).start()) {
      monitor.accept(view(9));
      assertThat(log.messages()).isEmpty();
      monitor.accept(view(10));
      monitor.accept(view(11));
      monitor.accept(view(9));
      monitor.accept(view(10));
      assertThat(log.messages()).hasSize(1);
      monitor.accept(view(1000));
      assertThat(log.messages()).hasSize(2);
      assertThat(log.messages())
          .anySatisfy(line -> assertThat(line).contains("1000 nodes", "15 s"));
    }
  }
}
