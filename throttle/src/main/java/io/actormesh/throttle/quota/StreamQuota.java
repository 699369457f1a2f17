package io.actormesh.throttle.quota;

import io.actormesh.throttle.Decision;
import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.RefusalCache;
import io.actormesh.throttle.Work;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cluster-wide rate limit for callers that wait and retry, such as stream stages. It uses the
 * same reports, coordinator and leases as a {@link Quota}, so any node can coordinate it.
 * Thread-safe.
 */
public final class StreamQuota implements Limiter {

  /** The maximum retry-after hint, which lets a waiting element benefit from a new lease. */
  private static final long MAX_WAIT_NANOS = QuotaNode.TICK_INTERVAL.toNanos();

  private final QuotaNode node;
  private final Consumer<String> onConflict;
  private final RefusalCache refusals;
  private final DeclaredLimits limits;
  private final StreamShare share;
  private double burst;
  private long granted;
  private long nextAnnouncementNanos;

  StreamQuota(
      QuotaDeclaration declared, QuotaNode node, Consumer<String> onConflict, long nowNanos) {
    this.node = node;
    this.onConflict = onConflict;
    this.refusals = new RefusalCache(Reason.RATE, declared.name());
    this.limits = new DeclaredLimits(declared);
    this.share = new StreamShare(id(declared.name()), nowNanos);
    this.nextAnnouncementNanos = nowNanos;
    applyLimit();
  }

  /**
   * Returns the identifier of a stream quota in messages. It cannot collide with the identifier of
   * a service's quota, which starts with the name of the service.
   */
  static String id(String name) {
    return "/stream/" + name;
  }

  @Override
  public synchronized Decision tryAcquire(Work work, long nowNanos) {
    double excess = use(nowNanos).tryAdd(work.cost(), burst);
    if (excess > 0) {
      long waitNanos = Math.min(MAX_WAIT_NANOS, (long) Math.ceil(excess * 1e9 / share.perSecond()));
      // The hint is relative to the caller's time, which may be older than that of the last tick.
      return refusals.of(limit(), waitNanos + share.drainedNanos() - nowNanos);
    }
    granted += work.cost();
    return Decision.ADMITTED;
  }

  @Override
  public synchronized void admitAnyway(Work work, long nowNanos) {
    use(nowNanos).add(work.cost());
    granted += work.cost();
  }

  @Override
  public void release(Work work, Outcome outcome, long startedNanos, long nowNanos) {
    if (outcome == Outcome.UNUSED) {
      synchronized (this) {
        share.bucketAt(nowNanos).refund(work.cost());
      }
    }
  }

  private LeakyBucket use(long nowNanos) {
    LeakyBucket bucket = share.bucketAt(nowNanos);
    if (share.activate()) {
      // The members may have changed while this quota received no ticks.
      applyLimit();
      node.wake();
    }
    return bucket;
  }

  @Override
  public String name() {
    return refusals.limit();
  }

  /** Returns the cluster-wide limit in permits per second, rounded up. */
  @Override
  public long limit() {
    return (long) Math.ceil(clusterPerSecond());
  }

  @Override
  public int inFlight() {
    return 0;
  }

  /** Returns the lowest limit that a node has declared, in permits per second. */
  public synchronized double clusterPerSecond() {
    return limits.lowest().perSecond();
  }

  /** Returns the number of permits per second that this node may currently grant. */
  public synchronized double sharePerSecond() {
    return share.isActive() ? share.perSecond() : clusterPerSecond() / node.members().size();
  }

  /** Returns the number of permits that this node has granted, including refunded permits. */
  public synchronized long granted() {
    return granted;
  }

  /** Returns a warning while another node declares a different limit. */
  public synchronized List<String> warnings() {
    return limits.warnings();
  }

  QuotaDeclaration declared() {
    return limits.own();
  }

  /** Returns whether this quota needs no ticks. Nodes in conflict keep announcing their limits. */
  synchronized boolean isIdle() {
    return !share.isActive() && !limits.hasConflicts();
  }

  /** Returns the report for the coordinator, or null if no report is due. */
  synchronized @Nullable QuotaDemand tick(long nowNanos) {
    var unused = share.bucketAt(nowNanos);
    limits.expire(node.members(), nowNanos);
    applyLimit();
    return share.report();
  }

  /** Returns whether to send the declaration to the peers now, and schedules the next time. */
  synchronized boolean announce(long nowNanos) {
    boolean due = !isIdle() && nowNanos - nextAnnouncementNanos >= 0;
    if (due) {
      nextAnnouncementNanos = nowNanos + DeclaredLimits.ANNOUNCE_INTERVAL_NANOS;
    }
    return due;
  }

  synchronized void lease(QuotaLease lease, long nowNanos) {
    share.lease(lease, nowNanos);
  }

  /** Records a peer's declaration, which takes effect at the next tick. */
  synchronized void receive(String from, QuotaDeclaration declared, long nowNanos) {
    if (limits.receive(from, declared, nowNanos)) {
      limits.warnings().forEach(onConflict);
      nextAnnouncementNanos = nowNanos;
      node.wake();
    }
  }

  private void applyLimit() {
    int nodes = node.members().size();
    share.limit(limits.lowest().perSecond(), nodes);
    burst = (double) limits.lowest().burst() / nodes;
  }
}
