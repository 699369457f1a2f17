package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DownedMembersTest {

  private static final MembershipView EMPTY = MembershipView.empty(new NodeId("self:1", 1));

  private final DownedMembers downed = new DownedMembers();

  @Test
  void onlyAMemberThatWasDownIsReported() {
    downed.onView(EMPTY.with(member(1, MemberStatus.DOWN)).with(member(2, MemberStatus.UP)));
    downed.onView(EMPTY);

    assertThat(downed.at("h:1")).isEqualTo(new NodeId("h:1", 1));
    assertThat(downed.at("h:2")).isNull();
  }

  @Test
  void oldestMemberIsForgottenAtTheCapacity() {
    for (int port = 1; port <= DownedMembers.CAPACITY + 1; port++) {
      downed.onView(EMPTY.with(member(port, MemberStatus.DOWN)));
    }

    assertThat(downed.at("h:1")).isNull();
    assertThat(downed.at("h:2")).isNotNull();
  }

  private static Member member(int port, MemberStatus status) {
    return new Member(new NodeId("h:" + port, port), status, true, Instant.EPOCH, "1", Set.of());
  }
}
