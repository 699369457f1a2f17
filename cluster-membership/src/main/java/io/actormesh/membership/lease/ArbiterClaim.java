package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node replaces all voters because none is left to admit it. The former members
 * can confirm each other without the arbiter, so the claim waits for their leases to expire. The
 * leases are certain to expire only if at most one member still runs.
 */
final class ArbiterClaim {

  /** The time for a node to stop after its lease has expired. */
  private static final long STOP_MILLIS = 1_000;

  /** The time for which the result of a round of probes is valid. */
  private static final long ROUND_MILLIS = 2_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final ArbiterRows rows;
  private Map<String, Boolean> probed = Map.of();
  private long probedAt = NEVER;

  ArbiterClaim(Voters voters, LeaseTerms terms, ArbiterRows rows) {
    this.voters = voters;
    this.terms = terms;
    this.rows = rows;
  }

  /**
   * Records a round of probes that has found no mesh to join, with the addresses that have no
   * member.
   */
  void onNoMeshFound(Map<String, Boolean> vacantByAddress, long now) {
    probed = vacantByAddress;
    probedAt = now;
  }

  /** Returns the rows that a claim would stop, or null if no claim is due. */
  @Nullable List<ArbiterRow> due(boolean confirmed, long now) {
    if (!rows.areTrusted(now) || !rows.contains(voters.self())) {
      return null;
    }
    return voters.hasJoined() ? ofMember(confirmed, now) : ofFounder(now);
  }

  private @Nullable List<ArbiterRow> ofFounder(long now) {
    List<ArbiterRow> former = others(state -> state.blocksClaim() || state == State.UP);
    boolean anyMayRun =
        former.stream().anyMatch(row -> !probed.getOrDefault(row.id().address(), false));
    return now - probedAt <= ROUND_MILLIS
            && former.stream()
                .allMatch(
                    row -> probed.containsKey(row.id().address()) && hasExpired(row, anyMayRun))
        ? former
        : null;
  }

  private @Nullable List<ArbiterRow> ofMember(boolean confirmed, long now) {
    List<ArbiterRow> former = others(State::blocksClaim);
    MemberStatus own = voters.electorate().selfStatus();
    boolean sameArbiter =
        voters.peers().stream()
                .allMatch(peer -> peer.isListed() || !Quorum.usesArbiter(peer.member))
            || former.stream().anyMatch(row -> voters.peer(row.id()) != null);
    boolean entitled =
        (confirmed || voters.isAlone())
            ? own == MemberStatus.UP
            : own.isActive()
                && voters.quorum().needsArbiter()
                && rows.stateAge(voters.self()) > terms.longestHold();
    return sameArbiter
            && entitled
            && former.stream().allMatch(row -> hasExpired(row, true) && isGone(row.id(), now))
        ? former
        : null;
  }

  private boolean isGone(NodeId process, long now) {
    Peer peer = voters.peer(process);
    return peer == null
        || (voters.quorum().needsArbiter() && peer.link.silence(now) > terms.longestHold());
  }

  private boolean hasExpired(ArbiterRow row, boolean anyMayRun) {
    // A firewall also refuses connections, so the usual hold time applies even then.
    long hold =
        anyMayRun
            ? terms.longestHold()
            : Math.max(row.hold(), terms.hold(rows.all().size(), false));
    return rows.idleFor(row.id()) > hold + STOP_MILLIS;
  }

  private List<ArbiterRow> others(Predicate<State> selected) {
    return rows.all().stream()
        .filter(row -> !row.id().equals(voters.self()) && selected.test(row.state()))
        .toList();
  }
}
