package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.arbiter.ProbedAddresses;
import io.actormesh.membership.lease.Confirmation.Deadline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** This node's exchanges with the voter outside the mesh. One request at a time is in flight. */
final class Arbiter {

  /** The interval between renewals. It leaves room for two slow ones before calls must wait. */
  private static final long INTERVAL_MILLIS = 560;

  private final Voters voters;
  private final LeaseTerms terms;
  private final Holder holder;
  private final Takeovers takeovers;
  private final LeaseEnvironment environment;
  private final ArbiterRows rows;
  private final ArbiterChanges changes;
  private final LeaseClock clock;
  final ArbiterClaim claim;
  final LeaseBound bound;

  private volatile Optional<ArbiterStatus> status = Optional.empty();
  private Map<NodeId, State> lastChanges = Map.of();
  private boolean inFlight;
  private boolean urgent;
  private long sentAt = NEVER;
  private long reliedUntil = NEVER;
  private State lastState = State.STARTING;
  private long lastBound;
  private volatile long admitsJoinsUntil = FOREVER;
  private volatile Optional<Instant> boundEnd = Optional.empty();

  Arbiter(
      Voters voters,
      LeaseTerms terms,
      LeaseClock clock,
      Holder holder,
      Takeovers takeovers,
      Suspicions suspicions,
      Revocations revocations,
      LeaseEnvironment environment) {
    this.voters = voters;
    this.terms = terms;
    this.holder = holder;
    this.takeovers = takeovers;
    this.environment = environment;
    this.rows = new ArbiterRows(terms);
    this.changes = new ArbiterChanges(voters, terms, rows, suspicions, revocations);
    this.clock = clock;
    this.claim = new ArbiterClaim(voters, terms, rows, revocations);
    this.bound = new LeaseBound(voters, terms, environment);
  }

  /** Returns the status at the last reply, if there was one. Any thread may call this method. */
  Optional<ArbiterStatus> status() {
    return status;
  }

  /**
   * Returns when the actors stop without a renewal, if they do. Any thread may call this method.
   */
  Optional<Instant> boundEnd() {
    return boundEnd;
  }

  /**
   * Returns false while this node is alone and cannot renew its row, which would not show a new
   * member. Any thread may call this method.
   */
  boolean admitsJoins() {
    return clock.isBefore(admitsJoinsUntil);
  }

  /** Applies the last reply to the current view. Call this method before the holder's update. */
  void update(boolean suspended, long now) {
    if (!holder.isRevoked()) {
      changes.follow(now);
    }
    bound.update(suspended, now);
    admitsJoinsUntil =
        voters.isAlone() ? voters.arbiter.confirmation.at(Deadline.LAST_CALL) : FOREVER;
    long end = bound.stopAt();
    boundEnd =
        voters.quorum().needsArbiter() && end > now && end < FOREVER
            ? Optional.of(clock.toWallTime(end))
            : Optional.empty();
  }

  /** Records a round of probes. The first one advances the next request, which can be a claim. */
  void onNoMeshFound(ProbedAddresses round, long now) {
    urgent |= !claim.hasProbed();
    claim.onNoMeshFound(round, now);
  }

  /** Returns the time of the next renewal. */
  long dueAt() {
    return inFlight || holder.isRevoked()
        ? FOREVER
        : sentAt + (urgent ? 1 : Math.min(INTERVAL_MILLIS, terms.acceptablePause() / 2));
  }

  /**
   * Returns the request to send now, if any.
   *
   * @param needsReply whether this node waits for the reply to a request that is sent from now on
   */
  @Nullable ArbiterRequest poll(long hold, boolean needsReply, long now) {
    boolean admitted = voters.arbiter.admitted;
    Map<NodeId, State> due =
        admitted && voters.hasJoined()
            ? changes.due(holder.isConfirmed() || !voters.quorum().needsMajority(), now)
            : Map.of();
    State state = voters.hasJoined() && !voters.isJoining() ? State.UP : State.STARTING;
    boolean isNews = state != lastState || bound.toDeclare() != lastBound;
    urgent |=
        rows.isReachable(now)
            && (needsReply || isNews || !lastChanges.entrySet().containsAll(due.entrySet()));
    if (now < dueAt()) {
      return null;
    }
    inFlight = true;
    urgent = false;
    sentAt = now;
    lastChanges = due;
    lastState = state;
    lastBound = bound.toDeclare();
    // A row has one hold time, which must also cover the earlier renewals.
    reliedUntil = Math.max(reliedUntil, now + hold);
    return new ArbiterRequest(
        new ArbiterRow(voters.self(), state, now, reliedUntil - now, lastBound),
        takeovers.highestToken(),
        changes.watched(),
        due,
        claim.idlePredecessors(),
        admitted ? null : claim.due(holder.isConfirmed(), now));
  }

  /** Returns the request that marks this node as stopped, so that nobody waits for its lease. */
  ArbiterRequest retirement(long now) {
    return new ArbiterRequest(
        new ArbiterRow(voters.self(), State.STOPPED, now + 1, 0, 0),
        takeovers.highestToken(),
        Set.of(),
        Map.of(),
        List.of(),
        null);
  }

  void onFailure() {
    inFlight = false;
    rows.onFailure();
  }

  void onReply(ArbiterRequest request, ArbiterReply reply, long now) {
    ArbiterRow own = request.own();
    inFlight = false;
    State before = rows.state(own.id());
    rows.onReply(reply, own.renewal(), now);
    takeovers.onToken(reply.token());
    State state = rows.state(own.id());
    voters.arbiter.admitted = state == State.VOTER;
    // Only the next renewal starts the bound of a node that has just moved to up.
    urgent |= state == State.UP && before == State.STARTING;
    if (state.hasEnded()) {
      onRevoked(now);
    } else if (reply.rows().stream().anyMatch(row -> isSameRenewal(row, own))) {
      bound.onStored(own.bound());
      onRenewed(request, before, now);
    }
    publish(state);
  }

  private static boolean isSameRenewal(ArbiterRow row, ArbiterRow own) {
    return row.id().equals(own.id()) && row.renewal() == own.renewal();
  }

  private void onRenewed(ArbiterRequest request, State before, long now) {
    ArbiterRow own = request.own();
    boolean admitted = voters.arbiter.admitted;
    if (admitted && rows.areTrusted(now)) {
      holder.onConfirmed(voters.arbiter.confirmation, own.renewal(), own.hold(), now);
      voters.arbiter.confirmedAt = own.renewal();
      voters.arbiter.token = request.token();
    }
    // A database that has lost commits cannot have lost a claim while the bound was running.
    boolean knowsAllClaims = rows.areTrusted(now) || bound.isRunning(now);
    // A row blocks a founder's claim once it is up, so only an earlier claim can have ignored it.
    if (knowsAllClaims && (admitted || (before == State.UP && !showsAnotherMesh()))) {
      bound.onRenewed(own.renewal(), own.bound());
    }
  }

  /** Returns whether the arbiter has voters, and none of them is a member of this node's mesh. */
  private boolean showsAnotherMesh() {
    List<ArbiterRow> all = rows.all().stream().filter(row -> row.state().blocksClaim()).toList();
    return !all.isEmpty() && all.stream().allMatch(row -> voters.peer(row.id()) == null);
  }

  private void onRevoked(long now) {
    // The members also stop the row of a node that has left, which must not down itself.
    if (!holder.isRevoked() && voters.electorate().selfStatus() != MemberStatus.EXITING) {
      environment.warn("Another node has revoked this node in the arbiter, so it must restart");
      holder.onRevoked(now);
    }
  }

  private void publish(State own) {
    List<ArbiterRow> listed =
        rows.all().stream()
            .filter(row -> !row.id().equals(voters.self()) && row.state() != State.STOPPED)
            .toList();
    List<NodeId> unlisted =
        voters.peers().stream()
            .filter(
                peer ->
                    Quorum.usesArbiter(peer.member) && !peer.isListed() && !rows.contains(peer.id))
            .filter(peer -> rows.readAt() - peer.link.createdAt() > terms.removalTime())
            .map(peer -> peer.id)
            .toList();
    Map<NodeId, Long> renewing = rows.renewing();
    List<NodeId> outsiders =
        listed.stream()
            .filter(row -> row.state() == State.STARTING && renewing.containsKey(row.id()))
            .map(ArbiterRow::id)
            .filter(this::hasFailedToJoin)
            .toList();
    status =
        Optional.of(
            new ArbiterStatus(
                own, listed, unlisted, renewing, outsiders, claim.describeWait(clock)));
  }

  /** Ignores a process at a member's address, which may be waiting for that member's removal. */
  private boolean hasFailedToJoin(NodeId process) {
    return holder.isConfirmed()
        && Math.min(rows.stateAge(process), rows.readAt() - voters.joinedAt()) > terms.removalTime()
        && voters.peers().stream().noneMatch(peer -> peer.id.address().equals(process.address()));
  }
}
