package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;
import static io.actormesh.membership.quorum.Members.id;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.lease.Electorate.Stance;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.quorum.Members;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the majority rule. The first member of each {@link Members#view view} is this node. */
class ElectorateTest {

  private static final String KEEP_MAJORITY = "keep-majority";

  private static Voters voters(String strategy, String members) {
    Majority majority =
        Majority.of(
            ConfigFactory.parseString(
                "active-strategy = " + strategy + ", static-quorum.quorum-size = 2"));
    MembershipView view = Members.view(members);
    Voters voters =
        new Voters(view.self(), 0, majority, new LeaseTerms(5_000, 7_000, 10_000, true));
    voters.update(view, view.selfMember().orElseThrow().status(), 0);
    return voters;
  }

  /** Returns the stances in which the members with the given one-digit ports agree. */
  private static Function<Peer, Stance> supporters(String ports) {
    return peer -> Stance.of(ports.contains(String.valueOf(port(peer))));
  }

  private static int port(Peer peer) {
    return Integer.parseInt(peer.id.address().substring(peer.id.address().indexOf(':') + 1));
  }

  @ParameterizedTest
  @CsvSource({
    "1, '', true",
    "1 2 3, 2, true",
    "1 2 3, '', false",
    // In a tie, the side with the lowest address wins.
    "1 2, '', true",
    "2 1, '', false",
    "4 1 2 3, 1, true",
    // The other side may already have moved joining members to up, or removed leaving ones.
    "2 3 1 4j 5j, 3, false",
    "2 3 1 4j 5j, 3 4 5, true",
    "2 1 3 4j 5j, 4 5, false",
    "2 3l 1, 3, false",
    "2 3 1x 4x, 3, true",
    "2 3 1d 4d, 3, false",
    // A joiner has no vote, unless all members are joining.
    "3j 2 1, 2, false",
    "1j 2j, 2, true",
    // No other member could have moved these to up.
    "3 1j 2j, '', true",
  })
  void holderNeedsAMajorityHoweverPendingChangesEnd(String members, String ports, boolean holds) {
    assertThat(voters(KEEP_MAJORITY, members).electorate().supportsSelf(supporters(ports)))
        .isEqualTo(holds);
  }

  @ParameterizedTest
  @CsvSource({
    "keep-majority, 1 2 9, 2, true",
    "keep-majority, 1 2 9, '', false",
    "keep-majority, 1 2 9, 9, false",
    "keep-majority, 1 9, '', true",
    "keep-majority, 2 3 1 9x, 3, false",
    "keep-majority, 2 3 1j 9, 3, false",
    "keep-majority, 2 3 1j 9, 1 3, true",
    "static-quorum, 1 2 9, 2, true",
    // With too many members, the subject could still have a quorum.
    "static-quorum, 1 2 3 9, 2, false",
  })
  void removalOfMemberNineMustLeaveItNoMajority(
      String strategy, String members, String ports, boolean removes) {
    Voters voters = voters(strategy, members);

    assertThat(
            voters
                .electorate()
                .removes(requireNonNull(voters.peer(id("9"))), Stance.FOR, supporters(ports)))
        .isEqualTo(removes);
  }

  @Test
  void deadlineIsTheLatestThatAMajorityReaches() {
    Electorate five = voters(KEEP_MAJORITY, "1 2 3 4 5").electorate();

    assertThat(five.highest(ElectorateTest::port, peer -> NEVER)).isEqualTo(4);
    assertThat(five.lowest(ElectorateTest::port)).isEqualTo(3);
    assertThat(voters(KEEP_MAJORITY, "1 2").electorate().highest(peer -> 0, peer -> NEVER))
        .isEqualTo(FOREVER);
  }

  @Test
  void excusedMemberIsIgnoredButSupportsNothing() {
    Electorate electorate = voters(KEEP_MAJORITY, "2 1 3").electorate();

    assertThat(electorate.highest(peer -> 5, peer -> 9)).isEqualTo(9);
    assertThat(electorate.highest(peer -> 5, peer -> port(peer) == 3 ? 9 : NEVER)).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"1 2 3, 2, true", "1 2 3, '', false", "1 -2 -3, '', true"})
  void otherStrategiesNeedOneReachableMember(String members, String ports, boolean holds) {
    assertThat(voters("keep-oldest", members).electorate().supportsSelf(supporters(ports)))
        .isEqualTo(holds);
  }
}
