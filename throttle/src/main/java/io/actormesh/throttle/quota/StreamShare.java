package io.actormesh.throttle.quota;

import static io.actormesh.throttle.quota.QuotaNode.LEASE_DURATION;
import static io.actormesh.throttle.quota.QuotaNode.TICK_INTERVAL;

import org.jspecify.annotations.Nullable;

/**
 * This node's share of a {@link StreamQuota}, and the reports that it sends to the coordinator. Not
 * thread-safe.
 *
 * <p>The reported usage is the number of permits that have drained from the bucket, not the number
 * granted. Usage is then smooth at any rate and cost, which the bounded credit of a {@link
 * QuotaAccount} requires. Demand is derived from usage, because a backpressured stream requests
 * only as many permits as it receives.
 */
final class StreamShare {

  /**
   * The cluster-wide rate in the units of reports and leases, per second. Relative units give a
   * rate of one permit per minute a usage above zero in every tick.
   */
  private static final double FULL_RATE = 1e6;

  /** The utilization of its share above which a node demands the full rate. */
  private static final double SATURATION = 0.9;

  private final String id;
  private final LeakyBucket bucket = new LeakyBucket();
  private double clusterPerSecond;
  private double equalFraction = 1;
  private double leasedFraction;
  private long leaseNanosLeft;
  private long drainedNanos;
  private long reportedNanos;
  private long lastUsedNanos;
  private double used;
  private double available;
  private boolean saturated;
  private boolean active;

  StreamShare(String id, long nowNanos) {
    this.id = id;
    this.drainedNanos = nowNanos;
  }

  /** Drains the bucket up to the given time, and returns it. */
  LeakyBucket bucketAt(long nowNanos) {
    // Threads read the clock before they take the quota's lock, so the time may go backward.
    long nanos = nowNanos - drainedNanos;
    if (nanos > 0) {
      drainedNanos = nowNanos;
      long leasedNanos = Math.min(nanos, leaseNanosLeft);
      leaseNanosLeft -= leasedNanos;
      drain(leasedFraction, leasedNanos);
      drain(equalFraction, nanos - leasedNanos);
    }
    return bucket;
  }

  /** Returns the time up to which the bucket has been drained. */
  long drainedNanos() {
    return drainedNanos;
  }

  private void drain(double fraction, long nanos) {
    if (nanos > 0) {
      used += FULL_RATE * bucket.drain(fraction * clusterPerSecond, nanos) / clusterPerSecond;
      available += FULL_RATE * fraction * nanos / 1e9;
    }
  }

  /** Sets the cluster-wide rate and the number of nodes, which apply from the last drain. */
  void limit(double perSecond, int nodes) {
    clusterPerSecond = perSecond;
    equalFraction = 1.0 / nodes;
  }

  /** Returns the number of permits per second that this node may currently grant. */
  double perSecond() {
    return clusterPerSecond * (leaseNanosLeft > 0 ? leasedFraction : equalFraction);
  }

  /** Returns whether this node has recently used the quota, and therefore sends reports. */
  boolean isActive() {
    return active;
  }

  /** Records a request, and returns whether it is the first after an idle period. */
  boolean activate() {
    lastUsedNanos = drainedNanos;
    if (active) {
      return false;
    }
    active = true;
    available = 0;
    reportedNanos = drainedNanos;
    return true;
  }

  void lease(QuotaLease lease, long nowNanos) {
    if (active) {
      var unused = bucketAt(nowNanos);
      // A coordinator leases up to 110% to make up for unused permits, which a stream must not use.
      leasedFraction = Math.min(1, lease.perSecond() / FULL_RATE);
      leaseNanosLeft = LEASE_DURATION.toNanos();
    }
  }

  /** Returns the report for the coordinator, or null if no report is due. */
  @Nullable QuotaDemand report() {
    long nanos = drainedNanos - reportedNanos;
    // A saturated node ignores early ticks, which other quotas may request every 10 ms.
    if (!active || nanos <= (saturated ? TICK_INTERVAL.toNanos() / 2 : 0)) {
      return null;
    }
    long usage = (long) used;
    if (usage > 0) {
      lastUsedNanos = drainedNanos;
    }
    boolean wasSaturated = saturated;
    saturated = used >= SATURATION * available;
    // A demand of 0 returns the lease, so a node that merely pauses demands at least 1.
    double demand = saturated ? FULL_RATE : Math.max(1, usage * 1e9 / nanos);
    if (drainedNanos - lastUsedNanos > LEASE_DURATION.toNanos()) {
      active = false;
      leaseNanosLeft = 0;
      demand = 0;
    }
    used -= usage;
    available = 0;
    reportedNanos = drainedNanos;
    // The burst is 0 because each node's bucket already provides its part of the burst.
    return new QuotaDemand(id, 0, FULL_RATE, 0, usage, demand, saturated && !wasSaturated);
  }
}
