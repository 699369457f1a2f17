package io.actormesh.membership.lease;

import java.util.function.ToLongFunction;

/**
 * The time by which this node extends leases and timeouts because the mesh is slow.
 *
 * <p>The measure is the delay of this node's timers and of the round trips to its fastest majority.
 * A slow or dead minority therefore extends nothing. That a slow node should distrust its own
 * observations comes from Armon Dadgar, James Phillips and Jon Currey, "Lifeguard: Local Health
 * Awareness for More Accurate Failure Detection", 2018.
 */
final class Starvation {

  /**
   * The half-life of a peak. Load comes in bursts, but one pause must not slow a failover for long.
   */
  private static final double HALF_LIFE_MILLIS = 5_000;

  private final LeaseTerms terms;
  private long updatedAt;
  private double peak;
  private long current;
  private volatile long measured;

  Starvation(LeaseTerms terms) {
    this.terms = terms;
  }

  void update(Voters voters, long timerDelay, long now) {
    Electorate electorate = voters.electorate();
    long interval = terms.interval(electorate.size());
    long roundTrip = lag(electorate, peer -> peer.link.roundTrip());
    long overdue =
        lag(electorate, peer -> Math.max(peer.link.roundTrip(), peer.link.silence(now) - interval));
    double faded = peak * Math.pow(0.5, (now - updatedAt) / HALF_LIFE_MILLIS);
    peak = Math.max(faded, (double) Math.max(timerDelay, roundTrip));
    updatedAt = now;
    measured = terms.extension((long) peak);
    // Silence does not indicate starvation if there is only one peer, or if the arbiter responds.
    boolean arbitrated =
        !voters.quorum().needsMajority()
            && now - voters.arbiter.confirmedAt <= terms.lateAfter(electorate.size());
    current =
        electorate.size() > 2 && !arbitrated
            ? Math.max(measured, terms.extension(overdue))
            : measured;
  }

  /** Returns the delay of the fastest majority, or zero if no member is slow enough to matter. */
  private long lag(Electorate electorate, ToLongFunction<Peer> delay) {
    for (Peer peer : electorate.peers()) {
      if (terms.extension(delay.applyAsLong(peer)) > 0) {
        return electorate.lowest(delay);
      }
    }
    return 0;
  }

  /**
   * Returns the extension that late responses and timers justify. Silence does not count, so the
   * value stays low on a node that is cut off. Any thread may call this method.
   */
  long measured() {
    return measured;
  }

  /** Returns the extension that also counts overdue responses, and thus reacts sooner. */
  long current() {
    return current;
  }
}
