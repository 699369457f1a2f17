package io.actormesh.runtime.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.admin.NodeEvent;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MeshTimelineTest {

  private static final Instant START = Instant.parse("2026-05-01T10:00:00Z");
  private static final NodeId SELF = new NodeId("10.0.0.1:7355", 1);
  private static final NodeId OTHER = new NodeId("10.0.0.2:7355", 2);

  private final MeshTimeline timeline = new MeshTimeline();
  private MembershipView members = MembershipView.empty(SELF);
  private int seconds;

  @Test
  void nodeRemovedWithoutLeavingIsRecordedAsLost() {
    update(members.with(member(MemberStatus.UP, true)));
    update(members.with(member(MemberStatus.UP, true)));
    update(members.with(member(MemberStatus.UP, false)));
    update(members.without(OTHER));

    assertThat(timeline.events())
        .extracting(NodeEvent::state)
        .containsExactly("joining", "unreachable", "lost");
    assertThat(timeline.events().get(1).at()).isEqualTo("2026-05-01T10:00:03Z");
  }

  @Test
  void nodeRemovedAfterLeavingIsRecordedAsLeft() {
    update(members.with(member(MemberStatus.UP, true)));
    update(members.with(member(MemberStatus.LEAVING, true)));
    update(members.without(OTHER));

    assertThat(timeline.events())
        .extracting(NodeEvent::state)
        .containsExactly("joining", "draining", "left");
  }

  @Test
  void viewThatArrivesLateRecordsNoLoss() {
    MembershipView earlier = members;
    update(members.with(member(MemberStatus.UP, true)));
    update(earlier);

    assertThat(timeline.lostNodes()).isEmpty();
  }

  @Test
  void eventsAreInTimeOrder() {
    update(members.with(member(MemberStatus.UP, true)));
    seconds = -5;
    update(members.with(member(MemberStatus.UP, false)));

    assertThat(timeline.events()).extracting(NodeEvent::at).hasSize(2).isSorted();
  }

  private void update(MembershipView next) {
    members = next;
    timeline.update(
        members,
        RegistrySnapshot.of(0, SELF, Map.of(), Set.of(), Set.of()),
        START.plusSeconds(++seconds));
  }

  private static Member member(MemberStatus status, boolean reachable) {
    return new Member(OTHER, status, reachable, START, "1.0", Set.of());
  }
}
