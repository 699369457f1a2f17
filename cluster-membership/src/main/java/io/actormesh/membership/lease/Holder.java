package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.lease.Confirmation.Deadline;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * This node's own lease. As its deadlines pass, the node starts no more calls, stops its actors,
 * and halts if they are still running. A confirmation by a majority undoes each step up to the
 * halt, unless the node has been revoked.
 */
final class Holder {

  /** The delay of a timer from which the process counts as having been paused. */
  static final long PAUSE_MILLIS = 500;

  /** The time after a pause in which the node can renew its lease without restarting its actors. */
  private static final long RESUME_GRACE_MILLIS = 650;

  /** The time after a pause before the node halts, if it may have been replaced meanwhile. */
  private static final long RESUME_HALT_MILLIS = 900;

  /** The time after a pause before the node halts, if the others still wait for it. */
  private static final long MAX_RESUME_HALT_MILLIS = 3_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final LeaseClock clock;
  private final LeaseEnvironment environment;
  private final List<LeasedWork> work = new ArrayList<>();
  private volatile long lastCallAt = NEVER;
  private volatile long confirmedUntil = NEVER;
  private long stopAt = NEVER;
  private long resumedAt = NEVER;
  private long stoppedAt;
  private boolean halts;
  private long updatedAt;
  private long distrustedBefore = NEVER;
  private boolean running;
  private boolean stopped;
  private volatile boolean revoked;
  private boolean downed;

  Holder(Voters voters, LeaseTerms terms, LeaseClock clock, LeaseEnvironment environment) {

    this.voters = voters;
    this.terms = terms;
    this.clock = clock;
    this.environment = environment;
  }

  void add(LeasedWork added) {
    work.add(added);
    if (stopped) {
      added.stop();
    }
  }

  boolean isAnyWorkRunning() {
    return work.stream().anyMatch(LeasedWork::isRunning);
  }

  boolean isFenced() {
    return !work.isEmpty() && work.stream().allMatch(LeasedWork::isFenced);
  }

  /** Returns whether a call may start. Any thread may call this method. */
  boolean isHeld() {
    return clock.isBefore(lastCallAt);
  }

  /**
   * Returns whether a majority confirms this node, which may still be joining. Any thread may call
   * this method.
   */
  boolean isConfirmed() {
    return !revoked && clock.isBefore(confirmedUntil);
  }

  long lastCallAt() {
    return lastCallAt;
  }

  boolean isRevoked() {
    return revoked;
  }

  /** Records a voter's confirmation of the request that this node sent at the given time. */
  void onConfirmed(Confirmation voter, long requestedAt, long hold, long now) {
    long untilLastCall = terms.untilLastCall(hold, voters.size());
    // A first confirmation that is too late to be of use must not end the excuse of a new member.
    boolean useful = voter.wasReceived() || now <= requestedAt + untilLastCall;
    if (useful && requestedAt >= distrustedBefore) {
      voter.add(requestedAt, hold, untilLastCall);
    }
  }

  /** Applies a stricter electorate immediately, because a pause could precede the next update. */
  void shortenLease() {
    lastCallAt = Math.min(lastCallAt, deadline(Deadline.LAST_CALL));
  }

  /** Discards all confirmations, because more time may have passed than the clock shows. */
  void onSuspension(long now) {
    distrustedBefore = now;
    confirmedUntil = NEVER;
    lastCallAt = NEVER;
    resumedAt = running ? now : resumedAt;
    voters.peers().forEach(peer -> peer.confirmation.limit(NEVER, 0, 0));
    voters.arbiter.confirmation.limit(NEVER, 0, 0);
  }

  /** Ends the lease permanently, because Pekko has downed or removed this node. */
  void onRemoved(long now) {
    downed = true;
    onRevoked(now);
  }

  /** Ends the lease permanently. */
  void onRevoked(long now) {
    if (!revoked) {
      revoked = true;
      lastCallAt = NEVER;
      stop("it has been removed from the cluster", now);
    }
  }

  /** Applies the deadlines that have passed, and returns the time of the next one. */
  long update(boolean wasPaused, long now) {
    if (wasPaused && updatedAt < stopAt) {
      resumedAt = now;
    }
    updatedAt = now;
    if (!revoked && voters.hasJoined()) {
      renew(now);
    }
    long haltAt = halts ? haltAt() : FOREVER;
    if (now >= haltAt) {
      haltIfRunning(now - haltAt);
    }
    if (revoked && !downed) {
      downed = true;
      environment.down(voters.self());
    }
    return running ? Math.max(stopAt, resumedAt + RESUME_GRACE_MILLIS) : haltAt;
  }

  private void renew(long now) {
    // Without a majority rule, only the split brain resolver knows which side must stop.
    stopAt = voters.isCountBased() ? deadline(Deadline.STOP) : FOREVER;
    long lastCall = deadline(Deadline.LAST_CALL);
    confirmedUntil = voters.isCountBased() ? lastCall : FOREVER;
    if (running && now >= Math.max(stopAt, resumedAt + RESUME_GRACE_MILLIS)) {
      stop(missingConfirmation(), now);
    } else if (!running && now <= lastCall && !voters.isJoining()) {
      running = true;
      halts = false;
      if (stopped) {
        stopped = false;
        work.forEach(LeasedWork::resume);
      }
    }
    lastCallAt = running ? lastCall : NEVER;
  }

  private String missingConfirmation() {
    if (voters.isAlone()) {
      return "the arbiter has not confirmed it in time, and it is the only member";
    }
    if (voters.isPastBound(clock.now())) {
      return "it has been without the arbiter for actormesh.cluster.max-time-without-arbiter";
    }
    return voters.quorum().needsArbiter()
        ? "neither the arbiter nor all other nodes have confirmed it in time"
        : "a majority of the nodes has not confirmed it in time";
  }

  private void stop(String reason, long now) {
    if (stopped) {
      return;
    }
    boolean wasRunning = isAnyWorkRunning();
    lastCallAt = NEVER;
    running = false;
    stopped = true;
    stoppedAt = now;
    halts = true;
    work.forEach(LeasedWork::stop);
    if (wasRunning) {
      environment.warn(
          "Stopping the singleton services and entities of this node, because "
              + reason
              + ". Other nodes may take them over, so the process halts unless they stop in time");
    }
  }

  /** Schedules the pending halt of a removed node on the given timers. */
  void haltLater(Timers timers) {
    if (revoked && halts) {
      timers.schedule(
          Duration.ofMillis(Math.max(0, haltAt() - clock.now())), () -> haltIfRunning(0));
    }
  }

  private long haltAt() {
    long due = voters.isCountBased() ? Math.max(stoppedAt, deadline(Deadline.HALT)) : FOREVER;
    long replacedAt = revoked ? NEVER : earliestReplacement();
    long afterPause =
        Math.max(
            resumedAt + RESUME_HALT_MILLIS,
            Math.min(replacedAt, resumedAt + MAX_RESUME_HALT_MILLIS));
    return Math.max(afterPause, Math.min(due, stoppedAt + terms.removalTime()));
  }

  /**
   * Returns the time from which another node may run this node's work. The peers' extensions shrink
   * once their starvation ends, so only the usual removal time and the lease bind them.
   */
  private long earliestReplacement() {
    return Math.min(
        deadline(Deadline.CONTACT) + terms.stableAfter(),
        Math.max(deadline(Deadline.ANSWERED) + terms.removalTime(), deadline(Deadline.HALT)));
  }

  /** Gives fenced work longer, because stopping many entities takes time and is not urgent. */
  private void haltIfRunning(long overdue) {
    boolean fencedOverdue = overdue >= terms.acceptablePause();
    halts = !fencedOverdue;
    if (work.stream().anyMatch(each -> each.isRunning() && (fencedOverdue || !each.isFenced()))) {
      halts = false;
      revoked = true;
      environment.halt();
    }
  }

  long deadline(Deadline deadline) {
    return voters.highest(
        peer -> peer.confirmation.at(deadline),
        peer -> peer.confirmation.excusedUntil(deadline),
        voters.arbiter.confirmation.at(deadline),
        voters.arbiter.bound.at(deadline));
  }
}
