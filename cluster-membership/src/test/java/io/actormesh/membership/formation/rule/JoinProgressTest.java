package io.actormesh.membership.formation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.test.CapturedLogs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class JoinProgressTest {

  private static final DiscoveredNodes PODS =
      new DiscoveredNodes(
          "pods",
          "greeter",
          Optional.empty(),
          Optional.empty(),
          3,
          Duration.ofSeconds(5),
          true,
          7627);

  private static final List<HostPort> TWO_NODES =
      List.of(new HostPort("10.0.0.1", 7627), new HostPort("10.0.0.2", 7627));

  @RegisterExtension final CapturedLogs log = CapturedLogs.of(JoinProgress.class);

  private final JoinProgress progress = new JoinProgress(PODS.describe());

  @Test
  void logsFailedLookupWithFixImmediatelyAndAgainAfterOneMinute() {
    var failure = new CompletionException(new MembershipException("The API is down", "Start it."));

    for (int i = 0; i < 13; i++) {
      progress.onFailure(failure);
    }

    assertThat(log.messages())
        .hasSize(2)
        .allMatch(line -> line.endsWith("pods 'greeter' failed: The API is down. Fix: Start it."));
    assertThat(progress.problem().fix()).isEqualTo("Start it.");
  }

  @Test
  void logsWaitReasonOnlyIfItPersists() {
    String reason = JoinDiagnosis.formationBlocker(PODS, TWO_NODES, List.of());

    progress.onWaiting(reason);
    progress.onWaiting(reason);
    assertThat(log.messages()).isEmpty();
    progress.onWaiting(reason);
    progress.onWaiting(reason);

    assertThat(log.messages()).containsExactly(reason);
    assertThat(reason).contains("10.0.0.2:7627", "requires 3 nodes", "required-nodes");
  }

  @Test
  void unresponsiveNodesTakePrecedenceInWaitReason() {
    assertThat(
            JoinDiagnosis.formationBlocker(PODS, TWO_NODES, List.of("greeter-2 (10.0.0.2:7627)")))
        .startsWith("No response from [greeter-2 (10.0.0.2:7627)]")
        .contains("delete the pod");
  }

  @Test
  void logsNothingWhileMeshFormsNormally() {
    DiscoveredNodes pair =
        new DiscoveredNodes(
            "pods", "x", Optional.empty(), Optional.empty(), 2, Duration.ofSeconds(5), true, 7627);

    for (int i = 0; i < 20; i++) {
      progress.onWaiting(JoinDiagnosis.formationBlocker(pair, TWO_NODES, List.of()));
    }

    assertThat(log.messages()).isEmpty();
  }
}
