package io.actormesh.membership.lease;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseState.Status;
import io.actormesh.membership.lease.LeaseTerms.Promise;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the lease of node 1 in a cluster of five nodes. Times are in milliseconds. */
class LeaseStateTest {

  private static final LeaseTerms TERMS =
      LeaseTerms.of(Duration.ofSeconds(5), Duration.ofSeconds(7));
  private static final MembershipView ALL_REACHABLE = view("1 2 3 4 5");

  private static final Promise PROMISE = TERMS.promise(0, true);

  private Confirmations confirmations = new Confirmations(majority("keep-majority"), TERMS, false);
  private LeaseState lease = new LeaseState(majority("keep-majority"), TERMS, confirmations, 0);

  private static Majority majority(String strategy) {
    return Majority.of(ConfigFactory.parseString("active-strategy = " + strategy));
  }

  private void use(String strategy, boolean promises) {
    confirmations = new Confirmations(majority(strategy), TERMS, promises);
    lease = new LeaseState(majority(strategy), TERMS, confirmations, 0);
  }

  private void confirm(NodeId member, long requestedAt) {
    confirmations.add(member, requestedAt, PROMISE);
    confirmations.retain(ALL_REACHABLE);
  }

  /**
   * Verifies that the lease term, the grace period and the stop timeout all elapse before the other
   * nodes can remove this node.
   */
  @Test
  void leaseEndsBeforeOtherNodesCanRemoveTheHolder() {
    Duration removal = Duration.ofSeconds(5 + 7);
    assertThat(TERMS.term().plus(TERMS.gracePeriod()).plus(TERMS.stopTimeout()))
        .isLessThan(removal);
  }

  @Test
  void leaseExpiresOneTermAfterMajorityWasQueried() {
    confirm(id("2"), 1_000);
    assertThat(lease.expiresAt(ALL_REACHABLE, 1_000)).isLessThan(0);
    confirm(id("3"), 3_000);
    assertThat(lease.expiresAt(ALL_REACHABLE, 3_000)).isEqualTo(1_000 + 5_000);
    confirm(id("4"), 4_000);
    assertThat(lease.expiresAt(ALL_REACHABLE, 4_000)).isEqualTo(3_000 + 5_000);
  }

  @Test
  void singleNodeNeedsNoConfirmation() {
    assertThat(lease.expiresAt(view("1"), 1_000)).isEqualTo(6_000);
    assertThat(lease.update(view("1"), 90_000, 90_000)).isEqualTo(Status.HELD);
  }

  @Test
  void leaseIsLostWhenMajorityIsUnresponsiveOrUnreachableForGracePeriod() {
    confirm(id("2"), 0);
    confirm(id("3"), 0);
    assertThat(lease.update(ALL_REACHABLE, 5_000, 5_000)).isEqualTo(Status.HELD);
    assertThat(lease.update(ALL_REACHABLE, 5_500, 5_500)).isEqualTo(Status.HELD);
    assertThat(lease.update(ALL_REACHABLE, 6_000, 6_000)).isEqualTo(Status.LOST);

    confirm(id("2"), 7_000);
    confirm(id("3"), 7_000);
    assertThat(lease.update(ALL_REACHABLE, 7_000, 7_000)).isEqualTo(Status.HELD);
    assertThat(lease.update(view("1 2 -3 -4 -5"), 7_999, 7_999)).isEqualTo(Status.HELD);
    assertThat(lease.update(view("1 2 -3 -4 -5"), 8_000, 8_000)).isEqualTo(Status.LOST);
  }

  @Test
  void leaseIsLostWhenAnotherMemberMarksHolderUnreachable() {
    confirm(id("2"), 0);
    confirm(id("3"), 0);
    MembershipView suspected =
        view("1 2 3 -4 -5").withUnreachable(Map.of(id("1"), Set.of(id("4"), id("5"))));
    assertThat(lease.update(ALL_REACHABLE, 0, 0)).isEqualTo(Status.HELD);
    assertThat(lease.update(suspected, 1_000, 1_000)).isEqualTo(Status.LOST);
  }

  @Test
  void pausedProcessGetsFullGracePeriodToRenewLease() {
    confirm(id("2"), 0);
    confirm(id("3"), 0);
    assertThat(lease.update(ALL_REACHABLE, 1_000, 1_000)).isEqualTo(Status.HELD);
    // The lease has expired when the process resumes, so no new work may start.
    assertThat(lease.expiresAt(ALL_REACHABLE, 31_000)).isLessThan(31_000);
    assertThat(lease.update(ALL_REACHABLE, 31_000, 1_500)).isEqualTo(Status.HELD);
    confirm(id("2"), 31_100);
    confirm(id("3"), 31_100);
    assertThat(lease.update(ALL_REACHABLE, 31_200, 1_700)).isEqualTo(Status.HELD);
  }

  @Test
  void isolatedNodeStopsBeforeItsPromiseExpires() {
    use("keep-majority", true);
    confirm(id("2"), 0);
    confirm(id("3"), 0);
    confirm(id("2"), 1_000);
    assertThat(lease.expiresAt(ALL_REACHABLE, 1_000)).isEqualTo(2_500);
    assertThat(lease.update(ALL_REACHABLE, 2_500, 2_500)).isEqualTo(Status.HELD);
    assertThat(lease.update(ALL_REACHABLE, 3_250, 3_250)).isEqualTo(Status.HELD);
    assertThat(lease.update(ALL_REACHABLE, 3_500, 3_500)).isEqualTo(Status.ISOLATED);
    assertThat(1_000 + PROMISE.holdMillis()).isEqualTo(4_000);

    confirm(id("4"), 3_600);
    assertThat(lease.update(ALL_REACHABLE, 3_750, 3_750)).isEqualTo(Status.HELD);
  }

  @Test
  void pausedProcessKeepsItsWorkButStartsNoneAfterItsPromise() {
    use("keep-majority", true);
    confirm(id("2"), 0);
    confirm(id("3"), 0);
    assertThat(lease.update(ALL_REACHABLE, 500, 500)).isEqualTo(Status.HELD);
    assertThat(lease.update(ALL_REACHABLE, 4_500, 1_000)).isEqualTo(Status.HELD);
    assertThat(lease.expiresAt(ALL_REACHABLE, 4_500)).isLessThan(4_500);
  }

  @Test
  void joiningMemberDoesNotRenewThePromise() {
    use("keep-majority", true);
    confirm(id("2"), 0);
    confirm(id("4"), 3_000);
    assertThat(lease.expiresAt(view("1 2 3 4j"), 3_000)).isEqualTo(1_500);
  }

  @Test
  void newMembersHaveOneTermToConfirmTheFirstNode() {
    use("keep-majority", true);
    assertThat(lease.update(view("1"), 0, 0)).isEqualTo(Status.HELD);
    assertThat(lease.update(view("1 2 3"), 4_000, 4_000)).isEqualTo(Status.HELD);
    assertThat(lease.expiresAt(view("1 2 3"), 4_000)).isEqualTo(5_000);
    assertThat(lease.update(view("1 2 3"), 6_000, 6_000)).isEqualTo(Status.LOST);
  }

  @Test
  void nodeOfTwoPromisesNothing() {
    use("keep-majority", true);
    confirm(id("2"), 0);
    assertThat(lease.expiresAt(view("1 2"), 0)).isEqualTo(5_000);
  }

  @Test
  void promiseGrowsWithSlowResponsesAndGivesUnfencedWorkItsStopTimeout() {
    assertThat(TERMS.promise(500, true).termMillis()).isEqualTo(3_500);
    assertThat(TERMS.promise(60_000, true).termMillis()).isEqualTo(5_000);
    assertThat(TERMS.promise(0, false)).isEqualTo(new Promise(1_500, 6_000));
  }

  @Test
  void removalIsFinal() {
    assertThat(lease.update(view("1d 2 3"), 0, 0)).isEqualTo(Status.HELD);
    assertThat(lease.update(view("1 2 3"), 0, 0)).isEqualTo(Status.HELD);
    assertThat(lease.update(view("1d 2 3"), 1, 1)).isEqualTo(Status.REMOVED);
    assertThat(lease.update(view("1 2 3"), 2, 2)).isEqualTo(Status.REMOVED);
  }

  @Test
  void oneConfirmationSufficesIfStrategyIsNotCountBased() {
    use("keep-oldest", false);
    confirm(id("5"), 2_000);
    assertThat(lease.expiresAt(ALL_REACHABLE, 2_000)).isEqualTo(7_000);
    assertThat(lease.expiresAt(view("1 -2"), 9_000)).isEqualTo(14_000);
  }
}
