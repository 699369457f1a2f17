package io.actormesh.membership.cluster;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CrashedMembersTest {

  private static final Set<String> RESPONSIVE = Set.of(id("1").address(), id("2").address());

  private final CrashedMembers crashed = crashed("keep-majority");

  private static CrashedMembers crashed(String strategy) {
    return new CrashedMembers(
        Majority.of(ConfigFactory.parseString("active-strategy = " + strategy)),
        Duration.ofSeconds(7));
  }

  private List<NodeId> removableAt(long millis, String members) {
    MembershipView view = view(members);
    Set<String> reachable =
        view.members().stream()
            .filter(Member::reachable)
            .map(member -> member.id().address())
            .collect(Collectors.toSet());
    return crashed.removable(view, reachable, millis);
  }

  @Test
  void eachMemberHasIndependentRemovalTimer() {
    assertThat(removableAt(0, "1 2 3 4 -5")).isEmpty();
    assertThat(removableAt(6_000, "1 2 3 -4 -5")).isEmpty();
    assertThat(removableAt(6_999, "1 2 3 -4 -5")).isEmpty();
    assertThat(removableAt(7_000, "1 2 3 -4 -5")).containsExactly(id("5"));
    // Node 5 stays in the view as down, because removal cannot complete while node 4 is
    // unreachable.
    assertThat(removableAt(12_999, "1 2 3 -4 -5d")).isEmpty();
    assertThat(removableAt(13_000, "1 2 3 -4 -5d")).containsExactly(id("4"));
  }

  @Test
  void timerRestartsForMemberThatRecovered() {
    assertThat(removableAt(0, "1 2 -3")).isEmpty();
    assertThat(removableAt(5_000, "1 2 3")).isEmpty();
    assertThat(removableAt(6_000, "1 2 -3")).isEmpty();
    assertThat(removableAt(12_000, "1 2 -3")).isEmpty();
    assertThat(removableAt(13_000, "1 2 -3")).containsExactly(id("3"));
  }

  @Test
  void allTimersRestartWhenAnyMemberRecovers() {
    assertThat(removableAt(0, "1 2 3 4 -5")).isEmpty();
    assertThat(removableAt(5_000, "1 2 3 -4 -5")).isEmpty();
    assertThat(removableAt(6_000, "1 2 3 4 -5")).isEmpty();
    assertThat(removableAt(12_999, "1 2 3 4 -5")).isEmpty();
    assertThat(removableAt(13_000, "1 2 3 4 -5")).containsExactly(id("5"));
  }

  @Test
  void partiallyReachableMemberIsLeftToSplitBrainResolver() {
    assertThat(crashed.removable(view("1 -2 3"), RESPONSIVE, 0)).isEmpty();
    assertThat(crashed.removable(view("1 -2 3"), RESPONSIVE, 60_000)).isEmpty();
  }

  @Test
  void minorityThatHasNoticedOnlyPartOfTheOtherSideRemovesNoMembers() {
    assertThat(crashed.removable(view("1 2 3 4 -5"), RESPONSIVE, 0)).isEmpty();
    assertThat(crashed.removable(view("1 2 3 4 -5"), RESPONSIVE, 60_000)).isEmpty();
  }

  @Test
  void minorityRemovesNoMembers() {
    assertThat(removableAt(0, "1 2 -3 -4 -5")).isEmpty();
    assertThat(removableAt(60_000, "1 2 -3 -4 -5")).isEmpty();
  }

  @Test
  void removesNoMembersUnderKeepOldestStrategy() {
    CrashedMembers oldest = crashed("keep-oldest");
    assertThat(oldest.removable(view("1 2 -3"), RESPONSIVE, 0)).isEmpty();
    assertThat(oldest.removable(view("1 2 -3"), RESPONSIVE, 60_000)).isEmpty();
  }
}
