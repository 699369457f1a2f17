package io.actormesh.membership.formation.arbiter;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuestsTest {

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final Guests guests =
      new Guests(view("1 -2 -3"), time, InstantSource.fixed(Instant.EPOCH));

  @Test
  void restartedProcessHidesTheDeadMemberAtItsAddressWhileItRuns() {
    NodeId restarted = new NodeId(id("2").address(), 7);

    guests.onHeard(restarted, true);
    assertThat(reachable()).containsExactly(id("1"), restarted);
    assertThat(guests.peers().get().member(id("2"))).isEmpty();

    guests.onAbsent(restarted.address());
    assertThat(guests.peers().get().unreachable()).containsExactlyInAnyOrder(id("2"), id("3"));
  }

  @Test
  void silentGuestIsUnreachableUntilItIsHeardAgain() {
    guests.onHeard(id("4"), true);
    guests.onHeard(id("5"), false);

    time.advance(Duration.ofSeconds(9));
    guests.expire(false);
    assertThat(reachable()).containsExactly(id("1"));

    guests.onHeard(id("4"), false);
    assertThat(reachable()).containsExactly(id("1"), id("4"));
  }

  @Test
  void guestThatHasJoinedDisappearsWithItsMembership() {
    guests.onHeard(id("4"), true);

    guests.onView(view("1 4"));
    guests.onView(view("1"));

    assertThat(reachable()).containsExactly(id("1"));
  }

  @Test
  void removedNodeKeepsItsLastPeers() {
    guests.onView(view("1 2 -3"));

    guests.onView(view("1d 2 -3"));
    guests.onView(MembershipView.empty(id("1")));

    assertThat(reachable()).containsExactly(id("1"), id("2"));
  }

  private List<NodeId> reachable() {
    return guests.peers().get().members().stream()
        .filter(Member::reachable)
        .map(Member::id)
        .toList();
  }
}
