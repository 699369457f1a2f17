package io.actormesh.membership.lease;

import static io.actormesh.membership.arbiter.ArbiterRow.UNLIMITED;
import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.lease.Confirmation.Deadline;

/**
 * Limits the lease that the members give this node without the arbiter. Each renewal declares the
 * limit, so that a new node knows when a silent one has stopped its work. A shorter bound applies
 * before it is declared, and a longer one only after the arbiter has stored it.
 */
final class LeaseBound {

  /** The time that a node needs to shut down after it has downed itself. */
  private static final long EXIT_MILLIS = 3_000;

  private final Voters voters;
  private final LeaseTerms terms;
  private final LeaseEnvironment environment;
  private final Confirmation limit;

  private long configured = UNLIMITED;

  /** The bound of the last renewal, or the configured one before the first. */
  private long stored = UNLIMITED;

  private boolean hasReply;
  private boolean joins;
  private volatile boolean mayJoin;
  private long renewedAt = NEVER;
  private long suspendedAt = NEVER;
  private long updatedAtWall = NEVER;
  private long awakeFrom = NEVER;

  LeaseBound(Voters voters, LeaseTerms terms, LeaseEnvironment environment) {
    this.voters = voters;
    this.terms = terms;
    this.environment = environment;
    this.limit = voters.arbiter.bound;
  }

  void configure(long millis) {
    configured = millis;
    stored = millis;
  }

  /** Returns the bound that the next renewal declares, which is 0 if this node has no mesh. */
  long toDeclare() {
    if (voters.hasJoined()) {
      // While the mesh switches, a majority can confirm this node for any time.
      long withMembers = voters.quorum().needsMajority() ? UNLIMITED : configured;
      return voters.isAlone() ? terms.loneBound() : withMembers;
    }
    // A node that has never had a reply joins without one, so its row must not deny that.
    return hasReply && !joins ? 0 : configured;
  }

  /** Records that this node has found a mesh to join. */
  void onMeshFound() {
    joins = true;
    if (!hasReply) {
      mayJoin = true;
    }
  }

  /** Records that the arbiter has stored a bound. */
  void onStored(long bound) {
    if (joins && bound > 0) {
      mayJoin = true;
    }
    hasReply = true;
  }

  /** Returns whether this node's row permits its join. Any thread may call this method. */
  boolean mayJoin() {
    return mayJoin;
  }

  /** Applies a renewal that no claim has preceded. */
  void onRenewed(long sentAt, long bound) {
    if (sentAt >= suspendedAt && bound > 0) {
      renewedAt = sentAt;
      stored = Math.min(bound, configured);
      if (stored != UNLIMITED) {
        extend(sentAt + usable(stored) - hold());
      }
    }
  }

  /** Applies the current view. Call this method before the holder's update. */
  void update(boolean suspended, long now) {
    if (suspended) {
      suspendedAt = now;
      renewedAt = NEVER;
      limit.limit(NEVER, 0, 0);
    }
    // The wall clock also shows a suspension of the machine.
    long wall = environment.wallMillis();
    boolean overslept = updatedAtWall != NEVER && wall - updatedAtWall > terms.longestHold();
    updatedAtWall = wall;
    if (voters.hasJoined() && voters.isAlone()) {
      stored = Math.min(stored, terms.loneBound());
      // If the last other member leaves during an outage, the actors still get the time to stop.
      long from = Math.max(renewedAt + usable(stored) - hold(), now - LeaseTerms.untilStop(hold()));
      limit.limit(from, hold(), terms.untilLastCall(hold(), 1));
    } else if (stored == UNLIMITED && overslept) {
      // A new mesh may have formed, so the arbiter gets the time to report that.
      awakeFrom = now + terms.removalTime();
      limit.limit(NEVER, 0, 0);
    } else if (stored == UNLIMITED && now >= awakeFrom) {
      long longest = terms.longestHold();
      limit.add(now, longest, terms.untilLastCall(longest, voters.size()));
    }
  }

  /** Returns whether no claim can have succeeded since the last renewal. */
  boolean isRunning(long now) {
    return now <= limit.at(Deadline.HALT);
  }

  /** Returns the time at which the actors stop without a renewal, or {@code FOREVER}. */
  long stopAt() {
    return stored == UNLIMITED ? FOREVER : limit.at(Deadline.STOP);
  }

  /** Ends the bound like a confirmation from the given time. */
  private void extend(long from) {
    limit.add(from, hold(), terms.untilLastCall(hold(), 1));
  }

  /** Returns a long hold time, which gives the actors seconds to stop before the process halts. */
  private long hold() {
    return terms.loneBound();
  }

  /** Reserves the time to exit for Pekko's own singletons and shards, which have no lease. */
  private long usable(long bound) {
    return environment.runsUnleasedWork() ? bound - terms.shutdownAfter() - EXIT_MILLIS : bound;
  }
}
