package io.actormesh.membership.simulation;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import io.actormesh.membership.quorum.Majority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of the lease protocol, each of which can be removed from a simulated process. A step is
 * removed from outside, by changing what the production classes receive or cause.
 */
enum MissingStep {
  CONFIRMATION_BY_A_MAJORITY,
  COUNTING_FROM_THE_REQUEST,
  COUNTING_JOINING_MEMBERS,
  DETECTING_A_SUSPENSION,
  STOPPING,
  HALTING,
  EXTENDING_UNDER_STARVATION,
  REPORTING_BROKEN_LINKS,
  REPORTING_LATE_LINKS,
  WAITING_FOR_A_STARTING_MEMBER,
  PADDING,
  PROBING_THE_PORT,
  ACCUSATION_BY_A_MAJORITY,
  /** Without this step, a member is still confirmed, and does not learn that it has been downed. */
  REVOKING,
  WAITING_FOR_THE_EXPIRY,
  DOWNING,
  WAITING_BEFORE_A_TAKEOVER,
  GIVING_UP;

  private static final long USUAL_HOLD_MILLIS = 6_000;

  /** Returns the protocol of a process that lacks this step. */
  Protocol create(Host host) {
    return new Incomplete(host, this);
  }

  /** Returns the protocol with all steps, of a process that must exit without a majority. */
  static Protocol complete(Host host) {
    return new Incomplete(host, null);
  }

  private static final class Incomplete extends ProductionProtocol {

    private static final Majority ONE_NODE =
        Majority.of(
            ConfigFactory.parseString(
                "active-strategy = static-quorum, static-quorum.quorum-size = 1"));

    /** The missing step, if any. It is null while the constructor of the superclass runs. */
    private final @Nullable MissingStep missing;

    private long lastSentAt;

    Incomplete(Host host, @Nullable MissingStep missing) {
      super(host, missing == CONFIRMATION_BY_A_MAJORITY ? ONE_NODE : KEEP_MAJORITY);
      this.missing = missing;
    }

    @Override
    public void onView(MembershipView view) {
      MembershipView visible = view;
      for (Member member : view.members()) {
        boolean joining =
            member.status() == MemberStatus.JOINING || member.status() == MemberStatus.WEAKLY_UP;
        if (missing == COUNTING_JOINING_MEMBERS && joining && !member.id().equals(view.self())) {
          visible = visible.without(member.id());
        }
      }
      boolean isDown =
          view.selfMember().map(Member::status).orElse(MemberStatus.DOWN) == MemberStatus.DOWN;
      if (missing != REVOKING || !isDown) {
        super.onView(visible);
      }
    }

    @Override
    public void send(NodeId member, LeaseHeartbeat sent) {
      lastSentAt = sent.request().sentAt();
      host.send(member, sent, sent.padded() && missing != PADDING);
    }

    @Override
    public void onMessage(NodeId from, Object message) {
      LeaseHeartbeat received = (LeaseHeartbeat) message;
      super.onMessage(
          from,
          new LeaseHeartbeat(
              received.from(),
              received.to(),
              received.request(),
              received.echo() == null ? null : change(received.echo()),
              received.token(),
              received.urgent(),
              received.opinions() == null ? null : change(received.opinions()),
              false,
              received.standing()));
    }

    private Echo change(Echo echo) {
      if (missing == COUNTING_FROM_THE_REQUEST) {
        return new Echo(lastSentAt, 0, echo.hold(), echo.extension());
      }
      boolean usual =
          missing == REVOKING || (missing == EXTENDING_UNDER_STARVATION && echo.hold() > 0);
      return usual ? new Echo(echo.sentAt(), echo.delay(), USUAL_HOLD_MILLIS, 0) : echo;
    }

    private Opinions change(Opinions opinions) {
      List<Vote> votes = new ArrayList<>(opinions.revoked());
      if (missing == ACCUSATION_BY_A_MAJORITY) {
        opinions.accused().forEach(id -> votes.add(new Vote(id, USUAL_HOLD_MILLIS, true, false)));
      } else if (missing == REVOKING) {
        votes.removeIf(vote -> vote.member().equals(host.self()));
      } else if (missing == WAITING_FOR_THE_EXPIRY) {
        votes.replaceAll(vote -> new Vote(vote.member(), 0, vote.counts(), vote.stopped()));
      }
      List<NodeId> broken = missing == REPORTING_BROKEN_LINKS ? List.of() : opinions.broken();
      List<NodeId> late = missing == REPORTING_LATE_LINKS ? broken : opinions.late();
      return new Opinions(late, broken, opinions.accused(), votes);
    }

    @Override
    public void beforeStart(Runnable start) {
      if (missing == WAITING_BEFORE_A_TAKEOVER) {
        start.run();
      } else {
        super.beforeStart(start);
      }
    }

    @Override
    public void probePort(NodeId member, Consumer<Boolean> refused) {
      if (missing != PROBING_THE_PORT) {
        super.probePort(member, refused);
      }
    }

    @Override
    public boolean isStarting(NodeId member) {
      return missing != WAITING_FOR_A_STARTING_MEMBER && super.isStarting(member);
    }

    @Override
    public void down(NodeId member) {
      if (missing != (member.equals(host.self()) ? GIVING_UP : DOWNING)) {
        super.down(member);
      }
    }

    @Override
    public Optional<String> reasonToExit() {
      return Optional.of("its application runs Pekko singletons");
    }

    @Override
    public void stop() {
      if (missing != STOPPING) {
        super.stop();
      }
    }

    @Override
    public void halt() {
      if (missing != HALTING) {
        super.halt();
      }
    }

    @Override
    public long wallMillis() {
      return missing == DETECTING_A_SUSPENSION ? host.timers().nowMillis() : super.wallMillis();
    }
  }
}
