package io.actormesh.membership.lease;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.lease.LeaseState.Standing;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Five nodes, of which node 1 has the lease; times in milliseconds. */
class LeaseStateTest {

  private static final LeaseTerms TERMS =
      LeaseTerms.of(Duration.ofSeconds(5), Duration.ofSeconds(7));
  private static final MembershipView ALL = view("1 2 3 4 5");

  private final LeaseState lease = lease("keep-majority");

  private static LeaseState lease(String strategy) {
    return new LeaseState(
        Majority.of(ConfigFactory.parseString("active-strategy = " + strategy)), TERMS, 0);
  }

  /** All that begins and ends is over before the others can remove the node. */
  @Test
  void itIsOverBeforeTheOthersCanHaveRemovedTheNode() {
    Duration removal = Duration.ofSeconds(5 + 7);
    assertThat(TERMS.term().plus(TERMS.doubt()).plus(TERMS.finish())).isLessThan(removal);
  }

  @Test
  void itLastsATermFromTheMomentAtWhichTheMajorityWasAsked() {
    lease.confirmed(id("2"), 1_000);
    assertThat(lease.until(ALL, 1_000)).isLessThan(0);
    lease.confirmed(id("3"), 3_000);
    assertThat(lease.until(ALL, 3_000)).isEqualTo(1_000 + 5_000);
    lease.confirmed(id("4"), 4_000);
    assertThat(lease.until(ALL, 4_000)).isEqualTo(3_000 + 5_000);
  }

  @Test
  void aNodeWithoutOthersNeedsNobody() {
    assertThat(lease.until(view("1"), 1_000)).isEqualTo(6_000);
    assertThat(lease.look(view("1"), 90_000, 90_000)).isEqualTo(Standing.HELD);
  }

  @Test
  void itIsLostWhenTheMajorityHasBeenSilentOrOutOfReachForTheDoubt() {
    lease.confirmed(id("2"), 0);
    lease.confirmed(id("3"), 0);
    assertThat(lease.look(ALL, 5_000, 5_000)).isEqualTo(Standing.HELD);
    assertThat(lease.look(ALL, 5_500, 5_500)).isEqualTo(Standing.HELD);
    assertThat(lease.look(ALL, 6_000, 6_000)).isEqualTo(Standing.LOST);

    lease.confirmed(id("2"), 7_000);
    lease.confirmed(id("3"), 7_000);
    assertThat(lease.look(ALL, 7_000, 7_000)).isEqualTo(Standing.HELD);
    assertThat(lease.look(view("1 2 -3 -4 -5"), 7_999, 7_999)).isEqualTo(Standing.HELD);
    assertThat(lease.look(view("1 2 -3 -4 -5"), 8_000, 8_000)).isEqualTo(Standing.LOST);
  }

  @Test
  void aNodeThatAnotherOneHasLostContactWithMayBeRemovedThoughItReachesAMajority() {
    lease.confirmed(id("2"), 0);
    lease.confirmed(id("3"), 0);
    MembershipView accused =
        view("1 2 3 -4 -5").withUnreachable(Map.of(id("1"), Set.of(id("4"), id("5"))));
    assertThat(lease.look(ALL, 0, 0)).isEqualTo(Standing.HELD);
    assertThat(lease.look(accused, 1_000, 1_000)).isEqualTo(Standing.LOST);
  }

  @Test
  void aProcessThatStoodStillHasAsLongAsOthersToLearnThatItIsStillAMember() {
    lease.confirmed(id("2"), 0);
    lease.confirmed(id("3"), 0);
    assertThat(lease.look(ALL, 1_000, 1_000)).isEqualTo(Standing.HELD);
    // It may begin nothing from the moment at which it wakes.
    assertThat(lease.until(ALL, 31_000)).isLessThan(31_000);
    assertThat(lease.look(ALL, 31_000, 1_500)).isEqualTo(Standing.HELD);
    lease.confirmed(id("2"), 31_100);
    lease.confirmed(id("3"), 31_100);
    assertThat(lease.look(ALL, 31_200, 1_700)).isEqualTo(Standing.HELD);
  }

  @Test
  void aMemberThatCanBeReachedIsAskedWithoutDelayUntilItHasConfirmedOnce() {
    MembershipView three = view("1 2 -3");
    assertThat(lease.isNew(three.member(id("2")).orElseThrow())).isTrue();
    assertThat(lease.isNew(three.member(id("3")).orElseThrow())).isFalse();

    lease.confirmed(id("2"), 0);

    assertThat(lease.isNew(three.member(id("2")).orElseThrow())).isFalse();
  }

  @Test
  void removalIsFinal() {
    assertThat(lease.look(view("1d 2 3"), 0, 0)).isEqualTo(Standing.HELD);
    assertThat(lease.look(view("1 2 3"), 0, 0)).isEqualTo(Standing.HELD);
    assertThat(lease.look(view("1d 2 3"), 1, 1)).isEqualTo(Standing.REMOVED);
    assertThat(lease.look(view("1 2 3"), 2, 2)).isEqualTo(Standing.REMOVED);
  }

  @Test
  void whereNobodyCountsOneOtherNodeIsEnough() {
    LeaseState oldest = lease("keep-oldest");
    oldest.confirmed(id("5"), 2_000);
    assertThat(oldest.until(ALL, 2_000)).isEqualTo(7_000);
    assertThat(oldest.until(view("1 -2"), 9_000)).isEqualTo(14_000);
  }
}
