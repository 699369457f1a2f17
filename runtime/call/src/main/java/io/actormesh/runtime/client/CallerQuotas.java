package io.actormesh.runtime.client;

import io.actormesh.router.traffic.CallMatchIndex;
import io.actormesh.runtime.limit.LimitedCall;
import io.actormesh.runtime.policy.QuotaRule;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.LimitStats;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Work;
import io.actormesh.throttle.quota.Quota;
import io.actormesh.throttle.quota.QuotaNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide quotas as applied to this node's calls to one service. This class is thread-safe
 * and makes no remote calls.
 */
final class CallerQuotas {

  private final String service;
  private final QuotaNode node;
  private final Supplier<Throttle> throttle;
  private final Map<String, LimitStats> stats = new ConcurrentHashMap<>();
  private volatile Limits cached = new Limits(List.of(), List.of());

  /**
   * Creates the quotas for a service.
   *
   * @param throttle supplies the service's current throttle policy
   */
  CallerQuotas(String service, QuotaNode node, Supplier<Throttle> throttle) {
    this.service = service;
    this.node = node;
    this.throttle = throttle;
  }

  /** A quota rule with its state and statistics on this node. */
  private record Limit(QuotaRule rule, Quota quota, LimitStats stats) {

    /**
     * Returns the hash of the call's quota key. All calls without a value for the key share one
     * quota.
     */
    long key(LimitedCall call) {
      return rule.key().isEmpty() ? 0 : rule.key().get().hash(call);
    }
  }

  private record Limits(List<QuotaRule> rules, List<Limit> all, CallMatchIndex index) {
    Limits(List<QuotaRule> rules, List<Limit> all) {
      this(rules, all, new CallMatchIndex(rules, QuotaRule::when, QuotaRule::routes));
    }
  }

  /**
   * Returns null if all matching quotas admit the call. Otherwise returns the rejection and refunds
   * any permits that the call has acquired.
   */
  @Nullable Refused tryAcquire(LimitedCall call, Throttle settings) {
    List<QuotaRule> rules = settings.quotas();
    if (rules.isEmpty()) {
      return null;
    }
    Limits limits = limits(rules);
    for (int i = -1; (i = call.nextCandidate(limits.index, i + 1)) != CallMatchIndex.END; ) {
      Limit limit = limits.all.get(i);
      if (limit.rule.matches(call, call.route(), call.operationRoutes())
          && limit.quota.tryAcquire(limit.key(call), Work.ONE, call.admittedNanos())
              instanceof Refused rejection
          && CallerLimits.recordRejection(limit.stats, call, settings)) {
        refund(call, limits, i);
        return rejection;
      }
    }
    return null;
  }

  private static void refund(LimitedCall call, Limits limits, int acquiredCount) {
    for (int i = -1; (i = call.nextCandidate(limits.index, i + 1)) < acquiredCount; ) {
      Limit limit = limits.all.get(i);
      if (limit.rule.matches(call, call.route(), call.operationRoutes())) {
        limit.quota.refund(limit.key(call), Work.ONE, call.admittedNanos());
      }
    }
  }

  /** Returns the statistics of the quotas in the format used for all other limits. */
  Stream<LimitSnapshot> limitStats() {
    return limits(throttle.get().quotas()).all.stream()
        .map(limit -> limit.stats.snapshot(limit.quota.limit().permits(), 0));
  }

  /** Returns this node's share and usage of each quota in the current policy. */
  List<QuotaSnapshot> quotaStats() {
    return limits(throttle.get().quotas()).all.stream().map(this::toQuotaStats).toList();
  }

  private QuotaSnapshot toQuotaStats(Limit limit) {
    Quota quota = limit.quota;
    return new QuotaSnapshot(
        service,
        quota.name(),
        limit.rule.key().map(Object::toString).orElse(""),
        quota.limit().permits(),
        quota.limit().burst(),
        quota.perSecond(),
        quota.keys(),
        quota.admitted(),
        quota.refused());
  }

  /** Creates the limits for a new policy. A quota whose name is unchanged keeps its state. */
  private Limits createLimits(List<QuotaRule> rules) {
    return new Limits(rules, rules.stream().map(this::limit).toList());
  }

  // A policy always returns the same list instance, so a cheap identity check is sufficient.
  @SuppressWarnings("ReferenceEquality")
  private Limits limits(List<QuotaRule> rules) {
    Limits current = cached;
    if (current.rules != rules) {
      current = createLimits(rules);
      cached = current;
    }
    return current;
  }

  private Limit limit(QuotaRule rule) {
    String name = "throttle.quota." + rule.name();
    return new Limit(
        rule,
        node.quota(service + "/" + rule.name(), name, rule.rate()),
        stats.computeIfAbsent(name, LimitStats::new));
  }
}
