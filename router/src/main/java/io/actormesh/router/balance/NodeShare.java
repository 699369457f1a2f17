package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.LocalInstance;
import io.actormesh.router.NodeDecision;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The share of its calls that a node can keep while the load stays even. As for a zone, it is the
 * node's part of the total load divided by its own demand. Both are measured here, in utilization
 * and in open calls. Neither depends on where the calls go, so the share does not oscillate.
 *
 * <p>A node keeps only an even share once it causes more than 1.2 times that share, but an excess
 * of 5% utilization or one open call is ignored. If calls take more than 2 ms or use more than 5%
 * of the instance, up to ten per second, and at most one in ten, sample the other nodes. After each
 * change of the endpoints, at most 32 calls leave because an endpoint has never replied.
 *
 * <p>A picking thread refreshes the share at most every 100 ms. The fields are not synchronized,
 * because a data race only loses a sample. The constants were tuned with {@code ReplicasTest}.
 */
final class NodeShare {
  private static final long REFRESH_INTERVAL_NANOS = 100_000_000;
  private static final double AVERAGING_NANOS = 1e9;
  private static final int MAX_SAMPLE_SIZE = 256;

  // A node keeps all calls up to this multiple of an even load, plus a negligible amount.
  private static final double TOLERATED_RATIO = 1.2;
  private static final double NEGLIGIBLE_UTILIZATION = 0.05;
  private static final double NEGLIGIBLE_CALLS = 1;

  /** The CPU time that a remote call costs its caller, and that moving a call cannot save. */
  private static final long SEND_NANOS = 25_000;

  /** The service time of a call that does not wait for anything. */
  private static final long FAST_NANOS = 2_000_000;

  private static final int MIN_CALLS_PER_PROBE = 10;

  /** The limit on the calls for new endpoints, some of which a zone or a subset may exclude. */
  private static final int MAX_NEW_ENDPOINT_CALLS = 32;

  /** The lead in slow start from which another endpoint counts as warmer. */
  private static final double WARMTH_TOLERANCE = 0.25;

  private final CandidateEndpoints local;
  private final CandidateEndpoints all;
  private final AtomicLong lastRefreshNanos = new AtomicLong();

  // These sums cover the calls since the last refresh.
  private long runNanos;
  private long waitNanos;

  // The demand of this node, and the mean load of a remote endpoint, are moving averages.
  private double ownUtilization;
  private double ownCalls;
  private double remoteUtilization;
  private double localUtilization;
  private double remoteCalls;

  private int callsSinceProbe;
  private boolean probeDue;
  private boolean cold;
  private boolean hasNewEndpoint;
  private int newEndpointCalls;
  private double evenShare = 1;

  NodeShare(CandidateEndpoints local, CandidateEndpoints all) {
    this.local = local;
    this.all = all;
  }

  /** Records a call of this node, wherever it will run. */
  void recordDemand(LocalInstance instance, long nowNanos) {
    runNanos += Math.max(0, instance.runNanos() - SEND_NANOS);
    waitNanos += instance.serviceNanos() > FAST_NANOS ? instance.serviceNanos() : 0;
    callsSinceProbe = Math.min(MIN_CALLS_PER_PROBE, callsSinceProbe + 1);
    long last = lastRefreshNanos.get();
    if ((last == 0 || nowNanos - last > REFRESH_INTERVAL_NANOS)
        && lastRefreshNanos.compareAndSet(last, nowNanos | 1)) {
      refresh(last == 0 ? AVERAGING_NANOS : (double) (nowNanos - last), nowNanos);
    }
  }

  /** Decides at random whether a call is within the share. */
  NodeDecision decide() {
    if (cold) {
      return NodeDecision.COLD;
    }
    // The first call opens the link, so that a broken one is reported before this node needs it.
    if (hasNewEndpoint && newEndpointCalls < MAX_NEW_ENDPOINT_CALLS) {
      newEndpointCalls++;
      return NodeDecision.NEW_ENDPOINT;
    }
    if (evenShare < 1 && !all.nextBoolean(evenShare)) {
      return NodeDecision.UNEVEN;
    }
    if (probeDue) {
      probeDue = false;
      callsSinceProbe = 0;
      return NodeDecision.PROBE;
    }
    return NodeDecision.LOCAL;
  }

  /** Returns the mean number of calls that other nodes have open at a remote endpoint. */
  double remoteCalls() {
    return remoteCalls;
  }

  private void refresh(double elapsedNanos, long nowNanos) {
    double weight = Math.min(1, elapsedNanos / AVERAGING_NANOS);
    ownUtilization += weight * (runNanos / elapsedNanos / local.size() - ownUtilization);
    ownCalls += weight * (waitNanos / elapsedNanos / local.size() - ownCalls);
    localUtilization +=
        weight * (local.get(local.uniformRandomIndex()).load().busy(nowNanos) - localUtilization);
    // No other node could improve on a fast instance with little load, so it needs no comparison.
    probeDue =
        callsSinceProbe >= MIN_CALLS_PER_PROBE
            && (waitNanos > 0 || ownUtilization > NEGLIGIBLE_UTILIZATION);
    runNanos = 0;
    waitNanos = 0;

    double fraction = sampleRemoteEndpoints(weight, nowNanos);
    double kept =
        Math.min(
            keptShare(
                ownUtilization,
                fraction * localUtilization + (1 - fraction) * remoteUtilization,
                NEGLIGIBLE_UTILIZATION),
            keptShare(
                ownCalls, fraction * ownCalls + (1 - fraction) * remoteCalls, NEGLIGIBLE_CALLS));
    // The outer levels return the local fraction of the remaining calls to this node.
    evenShare = fraction == 1 ? 1 : (kept - fraction) / (1 - fraction);
  }

  private static double keptShare(double demand, double mean, double negligible) {
    return demand <= TOLERATED_RATIO * mean + negligible ? 1 : mean / demand;
  }

  /** Updates the remote averages, and returns the fraction of usable endpoints that are local. */
  private double sampleRemoteEndpoints(double weight, long nowNanos) {
    int size = Math.min(MAX_SAMPLE_SIZE, all.size());
    int start = all.uniformRandomIndex();
    int usable = 0;
    int reports = 0;
    double utilization = 0;
    double calls = 0;
    double warmest = 0;
    boolean anyNew = false;
    for (int i = 0; i < size; i++) {
      Endpoint endpoint = all.get((start + i) % all.size());
      if (!endpoint.info().local() && endpoint.selectable()) {
        usable++;
        anyNew |= endpoint.trackRecord().latencyNanos() == 0;
        warmest = Math.max(warmest, all.slowStartShare(endpoint, nowNanos));
        if (endpoint.load().known(nowNanos)) {
          reports++;
          utilization += endpoint.load().busy(nowNanos);
          calls += endpoint.load().forecast().reportedOtherCalls();
        }
      }
    }
    remoteUtilization += weight * (utilization / Math.max(1, reports) - remoteUtilization);
    remoteCalls += weight * (calls / Math.max(1, reports) - remoteCalls);
    hasNewEndpoint = anyNew;
    // Nodes that have started together are equally cold, and gain nothing from calling each other.
    cold = all.slowStartShare(local.get(0), nowNanos) < warmest - WARMTH_TOLERANCE;
    return local.size() / (local.size() + (double) usable * all.size() / size);
  }
}
