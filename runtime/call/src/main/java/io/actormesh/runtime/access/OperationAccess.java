package io.actormesh.runtime.access;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.CallerPattern.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The access check of one operation. The decision for a caller is computed on its first call and
 * cached. Later calls cost a few map lookups, which are skipped if the policy has no restrictions.
 * Thread-safe.
 */
public final class OperationAccess {

  /**
   * The maximum size of each cache map. Caller names come from other nodes, so the maps must be
   * bounded. Evicted decisions are recomputed.
   */
  private static final int MAX_CALLERS = 1024;

  private final AccessGate gate;
  private final AccessTarget target;
  private volatile @Nullable DecisionCache cache;

  /** The cached decisions for one policy, by calling node and caller name. */
  private record DecisionCache(
      AccessPolicy policy,
      AccessEvaluation evaluation,
      Map<CallingNode, Map<String, CallerDecision>> decisions) {}

  OperationAccess(AccessGate gate, AccessTarget target) {
    this.gate = gate;
    this.target = target;
  }

  /**
   * Returns the rejection for a call, or {@code null} if the call is allowed. Denied calls are
   * counted.
   *
   * @param policy the effective access policy
   */
  public @Nullable Refusal refusal(AccessPolicy policy, InboundCall call) {
    return isBookkeeping(call) && call.caller().equals(target.service())
        ? null
        : refusal(policy, call.node(), call.caller(), call.identity());
  }

  /**
   * Returns whether a call is the runtime's own bookkeeping, which no limit refuses. A node with a
   * restricted certificate can claim this only for a service that it may act as.
   */
  public boolean isBookkeeping(InboundCall call) {
    if (!call.values().bookkeeping()) {
      return false;
    }
    CallingNode node = call.node();
    return node == null || !node.identity().limited() || node.identity().mayActAs(target.service());
  }

  @Nullable Refusal refusal(
      AccessPolicy policy, @Nullable CallingNode node, String caller, @Nullable String identity) {
    boolean trusted = node == null || !node.identity().limited();
    if (trusted
        && policy.rules().isEmpty()
        && !policy.otherwise().denies(gate.secured())
        && target.kind() != AccessTarget.Kind.STORED_DATA) {
      return null;
    }
    return decisionFor(policy, node, caller).check(identity);
  }

  /**
   * Returns the rejection for a call from this node to an external service or another cluster, or
   * {@code null} if the call is allowed. Unlike a hosted service, such a target without rules is
   * open on a secured node, because it authorizes its callers itself.
   */
  public @Nullable Refusal externalRefusal(
      AccessPolicy policy, String caller, @Nullable String identity) {
    if (policy.rules().isEmpty() && policy.otherwise() != AccessPolicy.Otherwise.DENY) {
      return null;
    }
    return decisionFor(policy, null, caller).check(identity);
  }

  /**
   * Returns whether the policy allows an anonymous call from a service on another node, without
   * counting a denial. That node's certificate is unknown, so {@code certificate:} patterns are
   * assumed to allow it. The result is not cached.
   */
  public boolean mayAllowService(AccessPolicy policy, CallingNode node, String service) {
    return new AccessEvaluation(gate, target, policy)
        .mayAllowService(node, service, gate.groups().apply(node).orElse(group -> false));
  }

  /** Returns whether the policy can allow a call from an ingress, for some user and node. */
  public boolean mayAllowIngress(AccessPolicy policy) {
    return new OperationRules(target, policy, gate.secured())
        .mayAllow(
            MeshCaller.ingress(""),
            pattern -> pattern.kind() == Kind.ANYONE || pattern.kind() == Kind.INGRESS,
            pattern -> pattern.kind() != Kind.SERVICE && pattern.kind() != Kind.CLUSTER);
  }

  // Policies are compared by identity, so a newly published policy invalidates the cache.
  @SuppressWarnings("ReferenceEquality")
  private CallerDecision decisionFor(
      AccessPolicy policy, @Nullable CallingNode remoteNode, String caller) {
    DecisionCache current = cache;
    if (current == null || current.policy() != policy) {
      current =
          new DecisionCache(
              policy, new AccessEvaluation(gate, target, policy), new ConcurrentHashMap<>());
      cache = current;
    }
    CallingNode node = remoteNode == null ? gate.self() : remoteNode;
    Map<String, CallerDecision> callers = current.decisions().get(node);
    CallerDecision decision = callers == null ? null : callers.get(caller);
    return decision == null ? computeDecision(current, node, caller) : decision;
  }

  private CallerDecision computeDecision(DecisionCache current, CallingNode node, String caller) {
    Optional<Predicate<String>> groups = gate.groups().apply(node);
    CallerDecision decision =
        current.evaluation().evaluate(node, caller, groups.orElse(group -> false));
    if (groups.isPresent()) {
      Map<CallingNode, Map<String, CallerDecision>> decisions = current.decisions();
      clearIfFull(decisions);
      Map<String, CallerDecision> callers =
          decisions.computeIfAbsent(node, any -> new ConcurrentHashMap<>());
      clearIfFull(callers);
      callers.put(caller, decision);
    }
    return decision;
  }

  private static void clearIfFull(Map<?, ?> map) {
    if (map.size() >= MAX_CALLERS) {
      map.clear();
    }
  }
}
