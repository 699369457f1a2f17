package io.actormesh.membership.formation.arbiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnreachedVotersTest {

  private static final NodeId VOTER = new NodeId("a:1", 1);

  private final UnreachedVoters voters = new UnreachedVoters(5_000);

  private static ArbiterStatus status(Map<NodeId, Long> renewing) {
    return status(renewing, 1);
  }

  private static ArbiterStatus status(Map<NodeId, Long> renewing, long renewal) {
    ArbiterRow row = new ArbiterRow(VOTER, ArbiterRow.State.VOTER, renewal, 1, 1);
    return new ArbiterStatus(
        ArbiterRow.State.STARTING, List.of(row), List.of(), renewing, List.of(), null);
  }

  @Test
  void voterThatRenewsWithoutReplyingIsRememberedUntilItsAddressReplies() {
    voters.onProbe("a:1", 0);
    voters.onStatus(status(Map.of(VOTER, 0L)), 1_000);
    assertThat(voters.running()).containsExactly("a:1");
    assertThat(voters.seenAlive()).isEmpty();

    voters.onProbe("a:1", 4_000);
    voters.onStatus(status(Map.of(VOTER, 0L)), 5_000);
    voters.onStatus(status(Map.of()), 60_000);
    assertThat(voters.running()).isEmpty();
    assertThat(voters.seenAlive()).containsExactly("a:1");

    voters.onReply("a:1");
    assertThat(voters.seenAlive()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"UNREACHABLE", "UNRESPONSIVE", "ABSENT"})
  void voterThatRenewsTwiceAfterAProbeIsRememberedEvenIfItThenLosesTheDatabase(NodeStatus result) {
    renewTwiceAfter(result);

    voters.onStatus(status(Map.of(), 2), 45_000);
    voters.onFailure("a:1", result);

    assertThat(voters.seenAlive()).containsExactly("a:1");
  }

  @Test
  void voterThatAcceptsAConnectionAndDiesBeforeItsReplyIsForgotten() {
    renewTwiceAfter(NodeStatus.UNRESPONSIVE);

    voters.onFailure("a:1", NodeStatus.ABSENT);

    assertThat(voters.seenAlive()).isEmpty();
  }

  private void renewTwiceAfter(NodeStatus result) {
    voters.onProbe("a:1", 0);
    voters.onFailure("a:1", result);
    voters.onStatus(status(Map.of(VOTER, 0L), 1), 560);
    voters.onStatus(status(Map.of(VOTER, 0L), 2), 1_120);
  }

  @Test
  void voterThatDiesDuringAProbeIsNotRememberedEvenIfTheDatabaseHangs() {
    voters.onProbe("a:1", 0);
    ArbiterStatus last = status(Map.of(VOTER, 4_000L));
    voters.onStatus(last, 4_100);
    voters.onStatus(last, 60_000);

    assertThat(voters.running()).isEmpty();
    assertThat(voters.seenAlive()).isEmpty();
  }
}
