package io.actormesh.throttle.quota;

import static io.actormesh.throttle.quota.QuotaNode.LEASE_DURATION;
import static io.actormesh.throttle.quota.QuotaNode.TICK_INTERVAL;
import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;

/**
 * The coordinator's record of the cluster-wide usage of one quota key. The account tracks a bounded
 * credit, which is the number of permits that the limit has allowed minus the number that the nodes
 * have used. The coordinator divides the rate {@code limit + credit / 1 s} among the nodes, so that
 * overuse and underuse are corrected instead of accumulating. At most one tick (100 ms) of credit
 * counts toward this rate.
 */
final class QuotaAccount {

  /** The time in seconds over which overuse or underuse is corrected. */
  private static final double CORRECTION_SECONDS = 1;

  /** The maximum fraction by which the allocated rate is reduced to correct overuse. */
  private static final double MAX_CORRECTION = 0.5;

  /**
   * The time without a report after which a reachable node is assumed to have stopped using the
   * key.
   */
  private static final long HOLDER_TIMEOUT_NANOS = 10 * LEASE_DURATION.toNanos();

  private final Map<String, Holder> holders = new HashMap<>();
  private final long opensNanos;
  private double perSecond = 1;
  private double burst;
  private double credit;
  private long lastAllocationNanos;
  private boolean initialized;
  private boolean urgent;

  /**
   * Creates an empty account. The account grants no leases before {@code opensNanos}, so that all
   * nodes have time to report their demand.
   */
  QuotaAccount(long nowNanos, long opensNanos) {
    this.lastAllocationNanos = nowNanos;
    this.opensNanos = opensNanos;
  }

  private static final class Holder {
    double demand;
    long lastReportNanos;
    boolean leaseGranted;
  }

  /**
   * Records a node's usage and demand. The account adopts the limit in the most recent report,
   * which is safe because nodes disagree on the limit only briefly during a configuration change.
   */
  void onReport(String node, QuotaDemand report, long nowNanos) {
    perSecond = report.perSecond();
    if (!initialized && nowNanos - opensNanos >= 0) {
      // The key has been idle for a long time, so the full burst is available.
      credit = report.burst();
    }
    initialized = true;
    burst = report.burst();
    credit -= report.used();
    urgent |= report.pressing();
    if (report.wanted() <= 0) {
      holders.remove(node);
      return;
    }
    Holder holder = holders.computeIfAbsent(node, name -> new Holder());
    holder.demand = report.wanted();
    holder.lastReportNanos = nowNanos;
    holder.leaseGranted = false;
  }

  /** Returns whether the account is idle and can be removed. */
  boolean isExpired(long nowNanos) {
    long retentionNanos = Math.max(LEASE_DURATION.toNanos(), Math.round(burst / perSecond * 1e9));
    return holders.isEmpty() && nowNanos - lastAllocationNanos > retentionNanos;
  }

  /**
   * Reallocates the quota if an allocation is due, and grants a lease to each node that has
   * reported since its last lease.
   */
  void tick(QuotaMembers members, long nowNanos, ObjDoubleConsumer<String> leases) {
    holders
        .entrySet()
        .removeIf(entry -> isStale(entry.getKey(), entry.getValue(), members, nowNanos));
    boolean notDue = !urgent && nowNanos - lastAllocationNanos < TICK_INTERVAL.toNanos() * 3 / 4;
    if (holders.isEmpty() || notDue || nowNanos - opensNanos < 0) {
      return;
    }
    urgent = false;
    double equalShare = perSecond / members.size();
    double allocatable = allocatableRate(equalShare * members.reachable().size(), nowNanos);
    // Each node is granted at least the rate divided by the number of nodes, even if it needs less,
    // because its demand may rise before its next report.
    double minShare = Math.min(equalShare, allocatable / members.reachable().size());
    List<String> nodes = new ArrayList<>(holders.keySet());
    double[] allocations =
        MaxMinFairness.allocate(allocatable, demands(nodes, equalShare, nowNanos));
    for (int i = 0; i < allocations.length; i++) {
      Holder holder = requireNonNull(holders.get(nodes.get(i)));
      if (!holder.leaseGranted) {
        holder.leaseGranted = true;
        leases.accept(nodes.get(i), Math.max(minShare, allocations[i]));
      }
    }
  }

  /**
   * Returns whether a node can be removed from the account. An unreachable node is removed as soon
   * as its lease expires. It then uses at most its equal share (the limit divided by the number of
   * nodes), which is never allocated to other nodes.
   */
  private static boolean isStale(String node, Holder holder, QuotaMembers members, long nowNanos) {
    long silenceNanos = nowNanos - holder.lastReportNanos;
    return members.reachable().contains(node)
        ? silenceNanos > HOLDER_TIMEOUT_NANOS
        : silenceNanos > LEASE_DURATION.toNanos() || !members.unreachable().contains(node);
  }

  /**
   * Returns the total rate to divide among the reachable nodes, and updates the balance of unused
   * permits. The rate starts from the reachable nodes' combined share of the cluster-wide limit. It
   * is raised if they recently used less than that share, and lowered if they used more.
   */
  private double allocatableRate(double limit, long nowNanos) {
    double seconds = (nowNanos - lastAllocationNanos) / 1e9;
    lastAllocationNanos = nowNanos;
    double minCredit = -limit * MAX_CORRECTION * CORRECTION_SECONDS;
    // Nodes report their usage only at the end of a tick, so the credit (the balance of unused
    // permits) normally covers one tick. Credit beyond that does not raise the rate, because each
    // node's local limiter already makes those permits available as a burst.
    double creditPerTick = limit * TICK_INTERVAL.toNanos() / 1e9;
    credit =
        Math.max(minCredit, Math.min(Math.max(burst, creditPerTick), credit + limit * seconds));
    return limit + Math.min(credit, creditPerTick) / CORRECTION_SECONDS;
  }

  /**
   * Returns the demand of each node. A node whose lease has expired has reverted to its equal share
   * (the limit divided by the number of nodes), so its demand is capped at that rate.
   */
  private double[] demands(List<String> nodes, double equalShare, long nowNanos) {
    return nodes.stream()
        .map(node -> requireNonNull(holders.get(node)))
        .mapToDouble(
            holder ->
                nowNanos - holder.lastReportNanos > LEASE_DURATION.toNanos()
                    ? Math.min(equalShare, holder.demand)
                    : holder.demand)
        .toArray();
  }
}
