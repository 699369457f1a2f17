package io.actormesh.membership.lease;

import static io.actormesh.membership.arbiter.ArbiterRow.UNLIMITED;
import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import io.actormesh.membership.arbiter.ClaimWait;
import io.actormesh.membership.arbiter.ProbedAddresses;
import io.actormesh.membership.arbiter.ProbedAddresses.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node replaces all voters because none is left to admit it. The former members
 * can confirm each other without the arbiter, so the claim waits until each of them has reached its
 * {@linkplain LeaseBound bound}, unless there is evidence that it has stopped.
 */
final class ArbiterClaim {

  /** The time for a node to stop after its lease has expired. */
  private static final long STOP_MILLIS = 1_000;

  /** The time for which the result of a round of probes is valid. */
  private static final long ROUND_MILLIS = 2_000;

  /**
   * The time in which a renewal would disprove evidence, as it does on a replica that still
   * receives changes, or on the clone of a running machine.
   */
  private static final long EVIDENCE_MILLIS = 2_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final ArbiterRows rows;
  private final Revocations revocations;

  private Set<NodeId> predecessors = Set.of();
  private ProbedAddresses probed = new ProbedAddresses(Map.of());
  private long probedAt = NEVER;

  /** The last time at which two former processes may have confirmed each other. */
  private long partneredAt = NEVER;

  ArbiterClaim(Voters voters, LeaseTerms terms, ArbiterRows rows, Revocations revocations) {
    this.voters = voters;
    this.terms = terms;
    this.rows = rows;
    this.revocations = revocations;
  }

  void onNoMeshFound(ProbedAddresses round, long now) {
    probed = round;
    probedAt = now;
  }

  boolean hasProbed() {
    return probedAt != NEVER;
  }

  /** Records the processes that held this node's directory before it. */
  void onPredecessors(Set<NodeId> processes) {
    predecessors = processes;
  }

  /**
   * Returns the rows of this node's predecessors, which it stops so that no node waits for them.
   */
  List<ArbiterRow> idlePredecessors() {
    return others(state -> state != State.STOPPED).stream()
        .filter(row -> predecessors.contains(row.id()) && rows.idleFor(row.id()) > EVIDENCE_MILLIS)
        .toList();
  }

  /** Returns the rows that a claim would stop, or null if no claim is due. */
  @Nullable List<ArbiterRow> due(boolean confirmed, long now) {
    partneredAt = mayHavePartners() ? now : partneredAt;
    if (!rows.areTrusted(now) || !rows.contains(voters.self())) {
      return null;
    }
    return voters.hasJoined() ? ofMember(confirmed, now) : ofFounder(now);
  }

  /** Returns the wait of a founder, or null if it has not probed all former processes. */
  @Nullable ClaimWait describeWait(LeaseClock clock) {
    List<ArbiterRow> former = formerMembers();
    if (voters.hasJoined() || former.isEmpty() || !former.stream().allMatch(this::isProbed)) {
      return null;
    }
    long until = former.stream().mapToLong(this::expiry).max().orElseThrow();
    boolean silent = former.stream().anyMatch(this::mayRun);
    return new ClaimWait(
        (silent
                ? others(state -> state != State.STOPPED).stream().filter(this::mayRun)
                : former.stream())
            .map(row -> row.id().address())
            .distinct()
            .sorted()
            .toList(),
        until >= FOREVER ? null : clock.toWallTime(until),
        silent);
  }

  private @Nullable List<ArbiterRow> ofFounder(long now) {
    List<ArbiterRow> former = formerMembers();
    return now - probedAt <= ROUND_MILLIS
            && former.stream().allMatch(row -> isProbed(row) && rows.readAt() > expiry(row))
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
            && former.stream().allMatch(row -> rows.readAt() > expiry(row) && isGone(row.id(), now))
        ? former
        : null;
  }

  private boolean isGone(NodeId process, long now) {
    Peer peer = voters.peer(process);
    return peer == null
        || (voters.quorum().needsArbiter() && peer.link.silence(now) > terms.longestHold());
  }

  /** Returns the time by which a process has stopped its work unless it renews its row. */
  private long expiry(ArbiterRow row) {
    long idleSince = rows.idleSince(row.id());
    if (hasEvidence(row)) {
      return idleSince + EVIDENCE_MILLIS;
    }
    if (finding(row) == Finding.VACANT) {
      // A firewall also refuses connections, so the usual hold time applies even then.
      return idleSince + Math.max(row.hold(), terms.hold(rows.all().size(), false)) + STOP_MILLIS;
    }
    long longest = Math.max(row.hold(), Math.max(terms.longestHold(), LeaseTerms.MAX_LONE_BOUND));
    if (finding(row) == Finding.UNKNOWN && row.bound() != UNLIMITED) {
      return Math.max(Peer.expiry(idleSince, row.bound()), idleSince + longest) + STOP_MILLIS;
    }
    // A member claims only in a mesh that has lost all of its voters.
    if (finding(row) == Finding.LOST || voters.hasJoined()) {
      return idleSince + longest + STOP_MILLIS;
    }
    // Without a bound, the lease ends only after the last other member has stopped confirming it.
    return mayHavePartners() ? FOREVER : Math.max(idleSince, partneredAt) + longest + STOP_MILLIS;
  }

  private boolean hasEvidence(ArbiterRow row) {
    return row.copied() || predecessors.contains(row.id()) || revocations.hasStopped(row.id());
  }

  private boolean mayHavePartners() {
    return others(state -> state != State.STOPPED).stream().filter(this::mayRun).count() > 1;
  }

  private boolean mayRun(ArbiterRow row) {
    boolean neverJoined = row.state() == State.STARTING && row.bound() == 0;
    return !neverJoined && !hasEvidence(row) && finding(row) == Finding.UNKNOWN;
  }

  private Finding finding(ArbiterRow row) {
    // A member probes no addresses.
    return voters.hasJoined()
        ? Finding.UNKNOWN
        : probed.findings().getOrDefault(row.id().address(), Finding.UNKNOWN);
  }

  private boolean isProbed(ArbiterRow row) {
    return probed.findings().containsKey(row.id().address());
  }

  private List<ArbiterRow> formerMembers() {
    return others(state -> state != State.STOPPED).stream()
        .filter(row -> row.state() != State.STARTING || mayHaveJoined(row))
        .toList();
  }

  /** Returns whether a process may hold a lease that no renewal has started, as it has no bound. */
  private boolean mayHaveJoined(ArbiterRow row) {
    return row.bound() == UNLIMITED && mayRun(row) && rows.idleFor(row.id()) > EVIDENCE_MILLIS;
  }

  private List<ArbiterRow> others(Predicate<State> selected) {
    return rows.all().stream()
        .filter(row -> !row.id().equals(voters.self()) && selected.test(row.state()))
        .toList();
  }
}
