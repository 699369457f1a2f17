package io.actormesh.throttle.quota;

import io.actormesh.throttle.Decision;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RefusalCache;
import io.actormesh.throttle.Work;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/**
 * A cluster-wide rate limit, which each node enforces locally from its share. The limit applies
 * separately to each key. Thread-safe.
 *
 * <p>A node that starts to make calls has its equal share, with a burst of at least 10 calls if the
 * quota's burst allows. New leases are briefly delayed after a node joins or leaves.
 */
public final class Quota {

  /**
   * The maximum number of keys that have a separate rate limit. Any further keys are hashed into
   * 1,024 buckets, and the keys in a bucket share one limit.
   */
  static final int MAX_KEYS = 16_384;

  private static final long OVERFLOW_KEY_MASK = 1023;

  private final String id;
  private final QuotaNode node;
  private final RefusalCache refusals;
  private final KeyShares shares = new KeyShares();
  private final LongAdder admitted = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private volatile Rate limit;

  Quota(String id, String name, Rate limit, QuotaNode node) {
    this.id = id;
    this.limit = limit;
    this.node = node;
    this.refusals = new RefusalCache(Reason.RATE, name);
  }

  /**
   * Tries to admit a request. A rejection includes a retry-after hint.
   *
   * @param key the hash of the quota key, which must be the same on all nodes
   */
  public Decision tryAcquire(long key, Work work, long nowNanos) {
    ShareLimiter share = limiterFor(key, nowNanos);
    long waitNanos = share.tryAcquire(work.cost(), nowNanos);
    if (share.checkPressure(nowNanos)) {
      node.wake();
    }
    if (waitNanos > 0) {
      refused.increment();
      return refusals.of(limit.permits(), waitNanos);
    }
    admitted.increment();
    return Decision.ADMITTED;
  }

  /**
   * Refunds the permits of an admitted request that never started because another limit rejected
   * it.
   */
  public void refund(long key, Work work, long nowNanos) {
    limiterFor(key, nowNanos).refund(work.cost());
  }

  /** Returns the number of permits for the key that this node can grant immediately. */
  public long remaining(long key, long nowNanos) {
    KeyShare existing = shares.get(key);
    return (long)
        (existing == null ? equalShare().burst() : existing.limiter().available(nowNanos));
  }

  /** Returns the name of the quota, which is reported in rejections. */
  public String name() {
    return refusals.limit();
  }

  /** Returns the identifier of the quota in messages between nodes. */
  String id() {
    return id;
  }

  /** Returns the cluster-wide limit for each key. */
  public Rate limit() {
    return limit;
  }

  void limit(Rate next) {
    limit = next;
  }

  /**
   * Returns the number of requests that this node has admitted since it started, including refunded
   * requests.
   */
  public long admitted() {
    return admitted.sum();
  }

  /** Returns the number of requests that this node has rejected since it started. */
  public long refused() {
    return refused.sum();
  }

  /** Returns the number of keys that have recently been used on this node. */
  public int keys() {
    return shares.size();
  }

  /**
   * Returns the number of permits per second that this node may currently grant, summed over all
   * keys.
   */
  public double perSecond() {
    DoubleAdder sum = new DoubleAdder();
    shares.forEach(keyShare -> sum.add(keyShare.limiter().rate().perSecond()));
    return sum.sum();
  }

  void lease(QuotaLease lease, long nowNanos) {
    KeyShare existing = shares.get(lease.key());
    if (existing != null) {
      ShareRate clusterRate = clusterRate();
      existing.lease(
          ShareRate.of(lease.perSecond(), clusterRate.perSecond(), clusterRate.burst()), nowNanos);
    }
  }

  KeyShares shares() {
    return shares;
  }

  /** Returns the cluster-wide limit as a rate per second and a burst. */
  ShareRate clusterRate() {
    Rate current = limit;
    double seconds = current.period().toNanos() / 1e9;
    return new ShareRate(current.permits() / seconds, (double) current.burst());
  }

  /**
   * Returns the equal share, which is the limit divided by the number of nodes. Every node may use
   * this rate without a lease.
   */
  ShareRate equalShare() {
    ShareRate clusterRate = clusterRate();
    return ShareRate.of(
        clusterRate.perSecond() / node.members().size(),
        clusterRate.perSecond(),
        clusterRate.burst());
  }

  private ShareLimiter limiterFor(long key, long nowNanos) {
    KeyShare existing = shares.get(key);
    if (existing == null) {
      long effectiveKey = shares.size() < MAX_KEYS ? key : key & OVERFLOW_KEY_MASK;
      existing =
          shares.computeIfAbsent(
              effectiveKey,
              newKey -> new KeyShare(newKey, new ShareLimiter(equalShare(), nowNanos), nowNanos));
    }
    return existing.limiter();
  }
}
