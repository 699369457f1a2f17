package io.actormesh.membership.lease;

/**
 * The time by which this node extends leases and timeouts because the mesh is slow.
 *
 * <p>The measure is the delay of this node's timers and of the round trips to its fastest majority.
 * A slow or dead minority therefore extends nothing. That a slow node should distrust its own
 * observations comes from Armon Dadgar, James Phillips and Jon Currey, "Lifeguard: Local Health
 * Awareness for More Accurate Failure Detection", 2018.
 */
final class Starvation {

  /** A delay counts for one to two such periods, because load comes in bursts. */
  private static final long PERIOD_MILLIS = 15_000;

  private final LeaseTerms terms;
  private long periodEndsAt;
  private long peak;
  private long previousPeak;
  private long current;
  private volatile long measured;

  Starvation(LeaseTerms terms) {
    this.terms = terms;
  }

  void update(Electorate electorate, long timerDelay, long now) {
    if (now >= periodEndsAt) {
      periodEndsAt = now + PERIOD_MILLIS;
      previousPeak = peak;
      peak = 0;
    }
    long interval = terms.interval(electorate.size());
    peak = Math.max(peak, Math.max(timerDelay, electorate.lowest(peer -> peer.link.roundTrip())));
    measured = terms.extension(Math.max(peak, previousPeak));
    long overdue =
        electorate.lowest(
            peer -> Math.max(peer.link.roundTrip(), peer.link.silence(now) - interval));
    // The silence of the only other member is no sign of starvation.
    current = electorate.size() > 2 ? Math.max(measured, terms.extension(overdue)) : measured;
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
