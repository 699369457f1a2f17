package io.actormesh.membership.lease;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules of the voters and of the coordinator. Times are in milliseconds. */
class EarlyRemovalTest {

  private static final NodeId HOLDER = id("3");

  private final Grants grants = new Grants();

  @Test
  void revocationWaitsForTheLongestPromiseAndIsFinal() {
    assertThat(grants.confirm(HOLDER, 6_500, false, 0)).isTrue();
    assertThat(grants.confirm(HOLDER, 3_000, false, 1_000)).isTrue();

    assertThat(grants.revoke(HOLDER, 6_499)).isFalse();
    assertThat(grants.confirm(HOLDER, 3_000, false, 6_499)).isFalse();
    assertThat(grants.revoke(HOLDER, 6_500)).isTrue();
    assertThat(grants.confirm(HOLDER, 3_000, false, 1_000_000)).isFalse();
  }

  @Test
  void onlyTheWitnessChecksAMember() {
    grants.confirm(id("2"), 0, false, 0);
    grants.confirm(HOLDER, 3_000, true, 0);

    assertThat(grants.takeDue(view("1 2 3"), 2_999)).isEmpty();
    assertThat(grants.takeDue(view("1 2 3"), 3_000)).containsExactly(HOLDER);
  }

  @Test
  void voterCompletesTheRemovalOfARevokedMember() {
    grants.revoke(HOLDER, 0);
    assertThat(grants.takeDue(view("1 2 3"), Grants.TAKEOVER_MILLIS)).containsExactly(HOLDER);
  }

  @ParameterizedTest
  @CsvSource({
    "keep-majority, 1 2 3, true",
    "keep-majority, 1 2 -3 4j, true",
    "keep-majority, 1 3, false",
    "keep-majority, 1 2j 3, false",
    "keep-majority, 1 2 3 4 -5, false",
    "keep-majority, 1 2 4, false",
    "static-quorum, 1 2 3, false",
    "static-quorum, 1 2 3 4, true",
    "keep-oldest, 1 2 3, false"
  })
  void removalNeedsAllOtherMembersAndAMajority(String strategy, String members, boolean expected) {
    Majority majority =
        Majority.of(
            ConfigFactory.parseString(
                "static-quorum.quorum-size = 3, active-strategy = " + strategy));
    assertThat(EarlyRemoval.canDecide(view(members), HOLDER, majority)).isEqualTo(expected);
  }

  @Test
  void everyOtherMemberVotes() {
    assertThat(EarlyRemoval.voters(view("1 2l 3 4j 5d"), HOLDER))
        .containsExactly(id("1"), id("2"), id("4"), id("5"));
  }

  @Test
  void portOfAPausedProcessIsNoEvidence() throws IOException {
    try (ServerSocket neverAccepts = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      assertThat(PortProbe.isRefused("127.0.0.1:" + neverAccepts.getLocalPort())).isFalse();
    }
  }
}
