package io.actormesh.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the startup grace period of a joining node whose peers do not respond. */
class StartupTest {

  private static final NodeId SELF = new NodeId("h:3", 3);

  private final VirtualTime time = new VirtualTime();
  private final LeaseProtocol protocol =
      new LeaseProtocol(
          SELF,
          Majority.of(ConfigFactory.parseString("active-strategy = keep-majority")),
          new LeaseTerms(5_000, 7_000, 10_000, true),
          time,
          new SilentPeers());

  @Test
  void failureDetectorWaitsForSlowPeers() {
    joinAndWait(true);

    assertThat(protocol.extensionMillis("h:1")).isEqualTo(48_000);
  }

  @Test
  void failureDetectorDoesNotWaitWithoutAMajority() {
    joinAndWait(false);

    assertThat(protocol.lacksMajority()).isTrue();
    assertThat(protocol.extensionMillis("h:1")).isZero();
  }

  private void joinAndWait(boolean peersReachable) {
    protocol.onView(
        MembershipView.empty(SELF)
            .with(member(SELF, MemberStatus.JOINING, true))
            .with(member(new NodeId("h:1", 1), MemberStatus.UP, peersReachable))
            .with(member(new NodeId("h:2", 2), MemberStatus.UP, peersReachable)));
    time.advance(Duration.ofSeconds(10));
  }

  private static Member member(NodeId id, MemberStatus status, boolean reachable) {
    return new Member(id, status, reachable, Instant.EPOCH, "1", Set.of());
  }

  private final class SilentPeers implements LeaseEnvironment {

    @Override
    public void send(NodeId member, LeaseHeartbeat heartbeat) {}

    @Override
    public void probePort(NodeId member, Consumer<Boolean> refused) {}

    @Override
    public boolean isStarting(NodeId member) {
      return member.equals(SELF);
    }

    @Override
    public boolean isSeenAsUp() {
      return false;
    }

    @Override
    public boolean runsUnleasedWork() {
      return false;
    }

    @Override
    public Optional<String> reasonToExit() {
      return Optional.empty();
    }

    @Override
    public void markUnreachable(NodeId member) {}

    @Override
    public void down(NodeId member) {}

    @Override
    public void halt() {}

    @Override
    public long wallMillis() {
      return time.nowMillis();
    }

    @Override
    public void warn(String message) {}
  }
}
