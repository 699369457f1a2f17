package io.actormesh.membership.cluster;

import static io.actormesh.membership.quorum.Members.id;
import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CrashRemovalTest {

  private static final Duration STABLE_AFTER = Duration.ofSeconds(7);

  private final VirtualTime time = new VirtualTime();
  private final List<NodeId> downed = new ArrayList<>();
  private boolean leader = true;

  @Test
  void leaderDownsACrashedMemberOnceAfterStableAfter() {
    start("1 2 -3");

    time.advance(STABLE_AFTER);
    assertThat(downed).isEmpty();
    time.advance(Duration.ofMillis(300));
    assertThat(downed).containsExactly(id("3"));

    time.advance(STABLE_AFTER);
    assertThat(downed).hasSize(1);
  }

  @Test
  void otherMemberDownsItOnlyAfterBecomingTheLeader() {
    leader = false;
    start("1 2 -3");

    time.advance(Duration.ofMinutes(1));
    assertThat(downed).isEmpty();

    leader = true;
    time.runNext();
    assertThat(downed).containsExactly(id("3"));
  }

  @Test
  void noTimerRunsWhileAllMembersAreReachable() {
    start("1 2 3");

    assertThat(time.pendingTimers()).isZero();
  }

  private void start(String members) {
    Gossip gossip =
        new Gossip() {
          @Override
          public State state() {
            return new State(Set.of(id("1").address(), id("2").address()), leader);
          }

          @Override
          public void down(NodeId member) {
            downed.add(member);
          }
        };
    CrashRemoval.start(
        gossip,
        time,
        new Published<>(view(members), MembershipView::version),
        Majority.of(ConfigFactory.parseString("active-strategy = keep-majority")),
        STABLE_AFTER);
  }
}
