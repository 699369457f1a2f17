package io.actormesh.membership.lease;

import com.typesafe.config.Config;

/**
 * The timing of the lease protocol, derived from the failure detection settings. All values are in
 * milliseconds. They determine how soon the mesh reacts, but no relation between them is needed to
 * keep work from running twice.
 *
 * @param acceptablePause how long a member may be silent before it is suspected
 * @param stableAfter how long a suspicion must last before the member is removed
 * @param shutdownAfter how long a node without a majority waits before it downs itself, if it must
 * @param removesEarly whether a member whose port refuses connections may be removed as soon as its
 *     lease expires
 */
public record LeaseTerms(
    long acceptablePause, long stableAfter, long shutdownAfter, boolean removesEarly) {

  /** The interval between heartbeats per member, which keeps the message rate constant. */
  private static final long INTERVAL_PER_MEMBER = 100;

  private static final long MIN_INTERVAL = 500;
  private static final long SHORT_INTERVAL = 1_000;

  /** The time for running calls to finish if a database rejects the writes of a former owner. */
  private static final long FENCED_FINISH_TIME = 1_000;

  /** The delay of messages and timers that does not yet count as starvation. */
  private static final long TOLERATED_LAG = 250;

  /** The factor is large because a backlog keeps growing while the next heartbeat is under way. */
  private static final long EXTENSION_PER_LAG = 8;

  private static final long MAX_PAUSES_PER_EXTENSION = 24;
  private static final long MAX_PAUSES_PER_HOLD_EXTENSION = 4;
  private static final long REMOVALS_PER_BACKSTOP = 5;
  private static final long REMOVALS_PER_STARTUP = 4;

  /**
   * The longest hold time of the {@code fast} profile. A claimant waits at least this long before
   * it replaces a single silent node, whatever the profiles of the two nodes.
   */
  static final long MAX_LONE_BOUND = 19_000;

  private static final long MAX_DOWNING_LEAD = 2_000;

  /**
   * The key of {@code stableAfter} in the actor system's configuration. The resolver has its own
   * value.
   */
  public static final String STABLE_AFTER = "actormesh.cluster.split-brain.stable-after";

  /** The key of {@code shutdownAfter} in the actor system's configuration. It is not a setting. */
  public static final String SHUTDOWN_AFTER = "actormesh.cluster.lease.shutdown-after";

  /** Reads the terms from the configuration of an actor system. */
  public static LeaseTerms of(Config system) {
    long pause =
        system.getDuration("pekko.cluster.failure-detector.acceptable-heartbeat-pause").toMillis();
    long shutdownAfter = system.getDuration(SHUTDOWN_AFTER).toMillis();
    // The application's own Pekko singletons and shards have no lease. They rely on the removal
    // margin, which must last until a node that was removed early has shut itself down.
    String margin = "pekko.cluster.down-removal-margin";
    boolean removesEarly =
        system.getString(margin).equalsIgnoreCase("off")
            || system.getDuration(margin).toMillis() >= pause + shutdownAfter;
    return new LeaseTerms(
        pause, system.getDuration(STABLE_AFTER).toMillis(), shutdownAfter, removesEarly);
  }

  /** Returns how long Pekko's resolver must wait so that it decides only if this protocol fails. */
  public long backstopAfter() {
    return MAX_PAUSES_PER_EXTENSION * acceptablePause + REMOVALS_PER_BACKSTOP * removalTime();
  }

  /** Returns the interval between the heartbeats that a node sends to each member. */
  long interval(int members) {
    return Math.min(acceptablePause / 2, Math.max(MIN_INTERVAL, members * INTERVAL_PER_MEMBER));
  }

  /**
   * Returns the age from which a confirmation is late. A heartbeat is confirmed by the peer's next
   * heartbeat, which is the latest one for another interval.
   */
  long lateAfter(int members) {
    return 2 * interval(members) + acceptablePause / 5;
  }

  /** Returns the age of the latest confirmation from which a link is broken. */
  long brokenAfter(int members) {
    return lateAfter(members) + removalTime();
  }

  /** Returns the usual time from a failure until the removal of the node. */
  long removalTime() {
    return acceptablePause + stableAfter;
  }

  /**
   * Returns the grace period of a member that is not ready yet. Class loading can block the threads
   * that receive its heartbeats, especially under CPU starvation.
   */
  long startupTime() {
    return REMOVALS_PER_STARTUP * removalTime();
  }

  /** Returns the hold time that a node requests in a responsive mesh. */
  public long hold(int members, boolean fenced) {
    // With rare heartbeats, a node needs longer to notice starvation and to obtain an extension.
    long untilLastCall = lateAfter(members) + 2 * Math.max(0, interval(members) - SHORT_INTERVAL);
    long untilStop =
        fenced
            ? untilLastCall + FENCED_FINISH_TIME
            : Math.max(acceptablePause, untilLastCall + finishTime());
    return untilStop * 6 / 5;
  }

  /** Returns the part of a hold time in which actors may run. The rest is for stopping them. */
  static long untilStop(long hold) {
    return hold * 5 / 6;
  }

  /** Returns the part of a hold time in which the process may run. The rest is for a late timer. */
  static long untilHalt(long hold) {
    return hold * 29 / 30;
  }

  /** Returns the part of a hold time in which calls may start. */
  long untilLastCall(long hold, int members) {
    long untilStop = untilStop(hold);
    return Math.min(untilStop, Math.max(lateAfter(members), untilStop - finishTime()));
  }

  private long finishTime() {
    return stableAfter / 4;
  }

  /**
   * Returns the longest hold time that a node grants. A node that restarts has forgotten its
   * confirmations, so it must wait this long before it forms a new mesh without a silent member.
   */
  public long longestHold() {
    return removalTime() + MAX_PAUSES_PER_HOLD_EXTENSION * acceptablePause;
  }

  /** Returns how long the only member of a mesh keeps its lease after its last renewal. */
  long loneBound() {
    return Math.min(MAX_LONE_BOUND, longestHold());
  }

  /** Returns the time by which leases and timeouts grow if messages or timers are this late. */
  long extension(long lag) {
    long longest = MAX_PAUSES_PER_EXTENSION * acceptablePause;
    return Math.min(
        longest, EXTENSION_PER_LAG * Math.max(0, Math.min(longest, lag - TOLERATED_LAG)));
  }

  /**
   * Returns how long before the end of its lease a revoked member is downed. Pekko needs about this
   * long to remove the member and to reassign its work, which then waits for the lease to end.
   */
  long downingLead() {
    return Math.min(MAX_DOWNING_LEAD, acceptablePause * 2 / 5);
  }
}
