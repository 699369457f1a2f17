package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterLink;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.arbiter.ProbedAddresses;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in the lease protocol. Messages and views only change the recorded state, and a
 * timer then draws all conclusions from that state.
 *
 * <p>One thread at a time must call the methods and run the timers, except that any thread may call
 * the methods that only return a boolean state, and {@link #extensionMillis}.
 */
public final class LeaseProtocol {

  private static final long IDLE_TICK_MILLIS = 250;
  private static final long ALERT_TICK_MILLIS = 100;

  /** The delay before news is processed, in which the messages of other members can arrive. */
  private static final long REACTION_MILLIS = 10;

  private final LeaseTerms terms;
  private final Timers timers;
  private final LeaseClock clock;
  private final Voters voters;
  private final Starvation starvation;
  private final Startup startup;
  private final Holder holder;
  private final Isolation isolation;
  private final Probation probation;
  private final Departure departure;
  private final Suspicions suspicions;
  private final Revocations revocations;
  private final Takeovers takeovers;
  private final Heartbeats heartbeats;
  private final Arbiter arbiter;
  private volatile @Nullable ArbiterLink arbiterLink;
  private Timers.Timer timer = () -> {};
  private long tickAt = FOREVER;
  private long roundAt;
  private boolean needsEchoes;

  /** Creates the protocol, which starts with the first view that contains this node. */
  public LeaseProtocol(
      NodeId self,
      Majority majority,
      LeaseTerms terms,
      Timers timers,
      LeaseEnvironment environment) {
    this.terms = terms;
    this.timers = timers;
    this.clock = new LeaseClock(timers, environment::wallMillis);
    this.voters = new Voters(self, environment.wallMillis(), majority, terms);
    this.starvation = new Starvation(terms);
    this.startup = new Startup(voters, terms, environment);
    this.holder = new Holder(voters, terms, clock, environment);
    this.isolation = new Isolation(voters, terms, holder, startup, environment);
    this.probation = new Probation(voters, environment);
    this.departure = new Departure(voters);
    this.suspicions = new Suspicions(voters, terms, startup, environment);
    this.revocations = new Revocations(voters, terms, isolation, environment);
    this.takeovers = new Takeovers(voters, environment::wallMillis);
    this.heartbeats = new Heartbeats(voters, terms, holder, starvation, environment);
    this.arbiter =
        new Arbiter(voters, terms, clock, holder, takeovers, suspicions, revocations, environment);
  }

  /**
   * Starts using the arbiter. A node with {@link Quorum#ARBITER_ROLE} calls this before it joins.
   *
   * @param boundMillis the longest time for which the members can confirm this node after its last
   *     renewal, or {@link ArbiterRow#UNLIMITED}
   */
  public void startArbiter(ArbiterLink link, long boundMillis) {
    arbiter.bound.configure(boundMillis);
    arbiterLink = link;
    tickWithin(0);
  }

  /** Returns the arbiter's status once it has replied. Any thread may call this method. */
  public Optional<ArbiterStatus> arbiterStatus() {
    return arbiter.status();
  }

  /**
   * Returns when the actors stop without the arbiter, if they do. Any thread may call this method.
   */
  public Optional<Instant> boundEnd() {
    return arbiter.boundEnd();
  }

  /**
   * Lets this node claim the arbiter for a new mesh, once the former members' leases have ended.
   */
  public void onNoMeshFound(ProbedAddresses round) {
    arbiter.onNoMeshFound(round, clock.now());
    tickWithin(0);
  }

  /** Records that this node has found a mesh, which its row must state before it joins. */
  public void onMeshFound() {
    arbiter.bound.onMeshFound();
    tickWithin(0);
  }

  /** Returns whether the arbiter lets this node join, after {@link #onMeshFound}. */
  public boolean mayJoin() {
    return arbiterLink == null || arbiter.bound.mayJoin();
  }

  /** Records the processes that have ended, because this node holds their directory. */
  public void onPredecessors(Set<NodeId> processes) {
    arbiter.claim.onPredecessors(processes);
  }

  /**
   * Ends the lease of a node that is shutting down. Once no work runs, it reports that to the
   * arbiter, if there is one, and runs the task.
   */
  public void retire(Runnable onDone) {
    holder.onRemoved(clock.now());
    ArbiterLink link = arbiterLink;
    if (holder.isAnyWorkRunning()) {
      timers.schedule(Duration.ofMillis(ALERT_TICK_MILLIS), () -> retire(onDone));
    } else if (link == null) {
      onDone.run();
    } else {
      link.exchange(arbiter.retirement(clock.now()), reply -> onDone.run());
    }
  }

  /** Returns whether a call to leased work may start. */
  public boolean isHeld() {
    return holder.isHeld();
  }

  /** Returns whether a majority currently confirms this node, which may still be joining. */
  public boolean isConfirmed() {
    return holder.isConfirmed();
  }

  /** Returns whether other nodes may join the mesh through this node. */
  public boolean admitsJoins() {
    return holder.isConfirmed() && arbiter.admitsJoins();
  }

  /** Returns whether this member has lost its majority, or had lost it when it was removed. */
  public boolean lacksMajority() {
    return isolation.lacksMajority();
  }

  /** Returns whether this node has been removed, or has left. */
  public boolean hasEnded() {
    return holder.isRevoked();
  }

  /** Returns whether a member, which may be this node, is known to have passed its probation. */
  public boolean isEstablished(NodeId member) {
    return probation.isEstablished(member);
  }

  /** Records that this node is ready, or was an established member before its restart. */
  public void onReady(Runnable onEstablished) {
    probation.onReady(onEstablished);
    tickWithin(0);
  }

  /** Records a process that is not a member, and may have taken the address of one. */
  public void onProcessSeen(NodeId process) {
    for (Peer peer : voters.peers()) {
      if (peer.id.address().equals(process.address()) && !peer.id.equals(process)) {
        peer.link.onReplaced();
      }
    }
  }

  /** Reports whether this node may leave, once its vote is not needed or the timeout has passed. */
  public void whenVoteIsSpare(long timeoutMillis, Consumer<Boolean> mayLeave) {
    departure.await(clock.now(), clock.now() + timeoutMillis, mayLeave);
    requestEchoes();
  }

  /**
   * Removes members without a majority, because a quorum of the former members has proved that they
   * hold no lease. Does nothing if this node has heard one of them, or a majority, since then.
   */
  public void removeMissing(List<NodeId> members) {
    long now = clock.now();
    List<Peer> missing = voters.peers().stream().filter(peer -> members.contains(peer.id)).toList();
    if (!holder.isConfirmed()
        && !holder.isRevoked()
        && missing.stream().noneMatch(peer -> suspicions.isWitness(peer, now))) {
      for (Peer peer : missing) {
        peer.markMissing();
        if (!voters.quorum().needsArbiter()) {
          revocations.revoke(peer.id, now);
        }
      }
      tickWithin(0);
    }
  }

  /**
   * Returns the time by which Pekko's failure detector should extend its timeout for a member. Each
   * false suspicion causes rounds of gossip, which would slow a starved mesh further.
   */
  public long extensionMillis(String address) {
    // Without a majority, nobody removes a dead member, so a starting node must suspect it itself.
    // It would otherwise wait for that member's policies until its grace period ends.
    boolean excused = startup.excusesLinkTo(address) && !isolation.lacksMajority();
    return starvation.measured() + (excused ? terms.startupTime() : 0);
  }

  /** Returns whether this node's timers or its fastest majority have recently been late. */
  public boolean isStarved() {
    return starvation.measured() > 0;
  }

  /** Declares work that runs under the lease. */
  public void add(LeasedWork work) {
    holder.add(work);
  }

  /** Runs the task once this node holds the lease and all former members have stopped. */
  public void whenFormerMembersStopped(Runnable task) {
    takeovers.await(task);
    tickWithin(0);
  }

  /** Issues a fencing token once this node holds the lease and all former members have stopped. */
  public void nextFencingToken(LongConsumer recipient) {
    takeovers.awaitToken(recipient);
    tickWithin(0);
  }

  /** Applies the next view of Pekko's membership. */
  public void onView(MembershipView view) {
    long now = clock.now();
    MemberStatus own = view.selfMember().map(Member::status).orElse(MemberStatus.DOWN);
    if (own != MemberStatus.DOWN) {
      Electorate previous = voters.electorate();
      List<Peer> departed = voters.update(view, own, now);
      if (voters.quorum() != previous.quorum()) {
        holder.shortenLease();
      }
      probation.publish();
      if (voters.isCountBased()) {
        revocations.onView(departed, previous, now);
      }
    } else if (voters.hasJoined()) {
      holder.onRemoved(now);
    }
    tickWithin(REACTION_MILLIS);
  }

  /** Processes a heartbeat. It is ignored unless it is from a member and for this incarnation. */
  public void onHeartbeat(LeaseHeartbeat heartbeat) {
    long now = clock.now();
    Peer peer = voters.peer(heartbeat.from());
    if (peer == null
        || heartbeat.to() != voters.self().incarnation()
        || !peer.onRequest(heartbeat.request(), now)) {
      return;
    }
    peer.onHeard(now);
    peer.token = heartbeat.token();
    takeovers.onToken(heartbeat.token());
    Echo echo = heartbeat.echo();
    if (echo != null) {
      onEcho(peer, echo, now);
    }
    boolean isNews =
        onOpinions(peer, Objects.requireNonNullElse(heartbeat.opinions(), Opinions.NONE), now);
    if (peer.standing != heartbeat.standing()) {
      // The peer concludes from the next echo that this node's lease no longer ignores it.
      peer.standing = heartbeat.standing();
      holder.shortenLease();
      probation.publish();
      isNews = true;
    }
    if (heartbeat.urgent()) {
      // The first response is urgent too, so that both nodes are confirmed without delay.
      boolean urgent = echo == null && !peer.confirmation.wasReceived();
      heartbeats.send(peer, opinions(now), takeovers.highestToken(), urgent, false, now);
    }
    if (isNews || isWaitingForResponses(now)) {
      tickWithin(REACTION_MILLIS);
    }
  }

  /**
   * Moves the halt of a removed node to other timers, because this protocol's timers have stopped.
   * Call no method but {@link #isHeld} afterward.
   */
  public void onTerminated(Timers lasting) {
    holder.haltLater(lasting);
  }

  private void onEcho(Peer peer, Echo echo, long now) {
    peer.link.onEcho(echo.sentAt(), echo.delay(), now);
    peer.link.extension = echo.extension();
    peer.confirmation.extendContact(
        echo.sentAt(), echo.sentAt() + terms.acceptablePause() + echo.extension());
    if (echo.hold() > 0) {
      holder.onConfirmed(peer.confirmation, echo.sentAt(), echo.hold(), now);
    }
  }

  /** Records a peer's opinions, and returns whether they may change a decision. */
  private boolean onOpinions(Peer peer, Opinions opinions, long now) {
    boolean isNews =
        !opinions.accused().equals(peer.opinions.accused())
            || opinions.revoked().size() > peer.opinions.revoked().size();
    peer.opinions = opinions;
    suspicions.remember(peer.id, opinions.late(), now);
    for (Vote vote : opinions.revoked()) {
      if (vote.member().equals(voters.self())) {
        holder.onRevoked(now);
      } else {
        revocations.onVote(peer, vote, now);
      }
    }
    return isNews;
  }

  private boolean isWaitingForResponses(long now) {
    return takeovers.isAnyWaiting()
        || departure.isWaiting()
        || voters.standing() == Standing.READY
        || holder.lastCallAt() - now < 2 * IDLE_TICK_MILLIS;
  }

  private void requestEchoes() {
    needsEchoes = true;
    tickWithin(REACTION_MILLIS);
  }

  private void tickWithin(long delayMillis) {
    long at = clock.now() + delayMillis;
    if (at < tickAt) {
      timer.cancel();
      tickAt = at;
      timer = timers.schedule(Duration.ofMillis(delayMillis), this::tick);
    }
  }

  private void tick() {
    long now = clock.now();
    long delay = Math.max(0, now - tickAt);
    tickAt = FOREVER;
    // The next timer is set first, so that an exception from leased work cannot end the protocol.
    tickWithin(IDLE_TICK_MILLIS);
    boolean wasPaused = delay >= Holder.PAUSE_MILLIS;
    boolean suspended = clock.detectSuspension(() -> holder.onSuspension(now));
    starvation.update(voters, delay, now);
    startup.update(now);
    if (arbiterLink != null) {
      arbiter.update(suspended, now);
    }
    long deadline = holder.update(wasPaused, now);
    isolation.update(wasPaused, starvation.current(), now);
    departure.update(isolation.lacksMajority() || holder.isRevoked(), now);
    boolean isNews = !holder.isRevoked() && judge(now);
    boolean needsToken =
        takeovers.isAnyWaiting()
            && holder.isHeld()
            && revocations.areKnown(now)
            && revocations.haveAllStopped()
            && takeovers.proceed(now);
    boolean urgent =
        needsToken || needsEchoes || suspended || (wasPaused && isWaitingForResponses(now));
    // The round also starts if its timer fires slightly early, which saves a second wake-up.
    boolean isDue = now >= roundAt - Timers.MAX_BEAT_LEAD.toMillis();
    if (urgent || isNews || heartbeats.hasExtensionGrown() || isDue) {
      sendRound(urgent, now);
    }
    needsEchoes = false;
    if (arbiterLink != null) {
      contactArbiter(arbiterLink, needsToken || suspended, now);
    }
    if (probation.update(
        voters.hasJoined() && revocations.areKnown(now) && revocations.haveAllStopped(), now)) {
      probation.publish();
      requestEchoes();
    }
    boolean alert =
        (voters.hasJoined() && voters.standing() == Standing.READY)
            || suspicions.isAnyLinkLate()
            || !revocations.haveAllStopped()
            || deadline <= now;
    long next = alert ? Math.min(roundAt, now + ALERT_TICK_MILLIS) : roundAt;
    tickWithin(Math.max(0, (deadline > now ? Math.min(next, deadline) : next) - clock.now()));
  }

  private void contactArbiter(ArbiterLink link, boolean needsReply, long now) {
    ArbiterRequest request = arbiter.poll(heartbeats.requestedHold(), needsReply, now);
    if (request != null) {
      link.exchange(
          request,
          result -> {
            result.ifPresentOrElse(
                reply -> arbiter.onReply(request, reply, clock.now()), arbiter::onFailure);
            tickWithin(0);
          });
    }
    tickWithin(Math.max(0, Math.min(IDLE_TICK_MILLIS, arbiter.dueAt() - now)));
  }

  /** Accuses, revokes and downs members, and returns whether the others should hear of it now. */
  private boolean judge(long now) {
    boolean accuses = suspicions.update(starvation, isolation.isIsolated(), now);
    if (!voters.quorum().needsArbiter()) {
      suspicions.convicted(now).forEach(peer -> revocations.revoke(peer.id, now));
    }
    revocations.update(peer -> suspicions.isWitness(peer, now), now);
    boolean revokes = revocations.takeNews();
    return accuses || revokes;
  }

  private void sendRound(boolean urgent, long now) {
    roundAt = now + terms.interval(voters.size());
    Opinions opinions = opinions(now);
    boolean padded = heartbeats.startRound(suspicions.isAnyLinkLate(), now);
    for (Peer peer : voters.peers()) {
      boolean isNew = !peer.confirmation.wasReceived();
      heartbeats.send(peer, opinions, takeovers.highestToken(), urgent || isNew, padded, now);
    }
  }

  private Opinions opinions(long now) {
    return suspicions.opinions(revocations.votes(now));
  }
}
