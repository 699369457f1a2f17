package io.actormesh.runtime.access;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.CallerPattern;
import io.actormesh.runtime.tls.PeerIdentity;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Evaluates the access rules of a policy for a caller. */
final class AccessEvaluation {

  private final AccessGate gate;

  private final String service;
  private final String operation;
  private final AccessPolicy policy;
  private final OperationRules rules;
  private final IdentityIndex identities;

  AccessEvaluation(AccessGate gate, AccessTarget target, AccessPolicy policy) {
    this.gate = gate;

    this.service = target.service();
    this.operation = target.operation();
    this.policy = policy;
    this.rules = new OperationRules(target, policy, gate.secured());
    this.identities = new IdentityIndex(rules.rules());
  }

  /**
   * Returns the access decision for a caller.
   *
   * @param node the node that the call originates from
   * @param groups tests whether the calling node belongs to a group
   */
  CallerDecision evaluate(CallingNode node, String caller, Predicate<String> groups) {
    boolean callerIsNode = node.name().equals(caller);
    String callerLabel = callerIsNode ? "node " + caller : caller + " on " + node.name();
    String messagePrefix =
        callerLabel + " is not allowed to call " + service + "/" + operation + ": ";
    if (!isCallerAuthorized(node.identity(), caller)) {
      AccessDenial denial = denial(messagePrefix + node.identity().describe() + ".", caller);
      return new CallerDecision(0, denial, identities, position -> denial);
    }
    Map<Integer, AccessDenial> denials = new ConcurrentHashMap<>();
    IntFunction<@Nullable AccessDenial> denialOfRule =
        position -> {
          OperationRules.Rule rule = rules.rules().get(position);
          return rule.allow()
              ? null
              : denials.computeIfAbsent(
                  position,
                  any ->
                      denial(
                          messagePrefix
                              + "denied by rule "
                              + rule.number()
                              + " of access.rules in the service's policy.",
                          caller));
        };
    int position = 0;
    for (OperationRules.Rule rule : rules.rules()) {
      if (rule.callers().stream()
          .filter(pattern -> !rule.allow() || isNodeNameAuthorized(pattern, node))
          .filter(pattern -> !rule.allow() || !describesForwarder(pattern, caller))
          .anyMatch(pattern -> matches(pattern, node, caller, groups))) {
        return new CallerDecision(position, denialOfRule.apply(position), identities, denialOfRule);
      }
      position++;
    }
    AccessDenial unmatched =
        rules
            .unmatchedDenial(caller)
            .filter(reason -> !(callerIsNode && admitsTest()))
            .map(reason -> unmatchedDenial(messagePrefix, reason, caller, callerIsNode))
            .orElse(null);
    return new CallerDecision(position, unmatched, identities, denialOfRule);
  }

  /**
   * Returns whether a service on a node can make an anonymous call, assuming that the node has any
   * certificate that a rule requires.
   */
  boolean mayAllowService(CallingNode node, String caller, Predicate<String> groups) {
    return rules.mayAllow(
        caller,
        pattern ->
            pattern.kind() == CallerPattern.Kind.ANONYMOUS
                || matches(pattern, node, caller, groups),
        pattern -> pattern.kind() == CallerPattern.Kind.CERTIFICATE);
  }

  /** Returns whether the calls of a test that match no rule are allowed. */
  private boolean admitsTest() {
    return gate.testKit() && !gate.secured() && policy.otherwise() != AccessPolicy.Otherwise.DENY;
  }

  /** Returns whether the node's certificate authorizes it to call as {@code caller}. */
  private static boolean isCallerAuthorized(PeerIdentity node, String caller) {
    return (MeshCaller.isBuiltIn(caller) || MeshCaller.isRemote(caller))
        ? node.mayBeIngress()
        : node.mayActAs(caller);
  }

  /**
   * Returns whether the pattern describes the local node that forwarded a call from another
   * cluster. A remote caller does not inherit the permissions of that node.
   */
  private static boolean describesForwarder(CallerPattern pattern, String caller) {
    return switch (pattern.kind()) {
      case NODE, GROUP, CERTIFICATE -> MeshCaller.isRemote(caller);
      default -> false;
    };
  }

  private static boolean matchesCluster(CallerPattern pattern, String caller) {
    String path = MeshCaller.remotePath(caller);
    return pattern.covers(path) || pattern.covers(path.split("/", 2)[0]);
  }

  /**
   * Returns whether the node's certificate covers the node's name, which a {@code node:} pattern
   * requires in order to grant access. Always returns {@code true} for other kinds of patterns.
   */
  private static boolean isNodeNameAuthorized(CallerPattern pattern, CallingNode node) {
    return pattern.kind() != CallerPattern.Kind.NODE || node.identity().mayActAs(node.name());
  }

  /**
   * Returns the denial of a caller that matches no rule, with the rule that would allow it. An HTTP
   * client sees the failure of an ingress's call, so only the log explains the policy in that case.
   */
  private AccessDenial unmatchedDenial(
      String messagePrefix, String reason, String caller, boolean callerIsNode) {
    String explanation =
        messagePrefix
            + reason
            + ". To allow the call, add { allow = ["
            + patternOf(caller, callerIsNode)
            + "], operations = ["
            + (operation.contains(".") ? '"' + operation + '"' : operation)
            + "] } to access.rules."
            + (rules.isExclusive() ? "" : " That rule excludes all callers that no rule allows.");
    String message =
        MeshCaller.isIngress(caller)
            ? messagePrefix + "denied by the service's policy. See the serving node's log."
            : explanation;
    return denial(message, explanation, caller);
  }

  private static String patternOf(String caller, boolean callerIsNode) {
    if (MeshCaller.isIngress(caller)) {
      return "ingress";
    }
    if (MeshCaller.isRemote(caller)) {
      return "\"cluster:" + MeshCaller.remotePath(caller) + '"';
    }
    return (callerIsNode ? "\"node:" : "\"service:") + caller + '"';
  }

  private AccessDenial denial(String message, String caller) {
    return denial(message, message, caller);
  }

  private AccessDenial denial(String message, String explanation, String caller) {
    Runnable counter = gate.denials().of(service, operation, caller, policy.dryRun());
    return new AccessDenial(message, explanation, policy.dryRun(), counter);
  }

  /**
   * Returns whether the pattern matches the calling node or service. Patterns for authenticated
   * identities never match here, because they are checked for each call.
   */
  private static boolean matches(
      CallerPattern pattern, CallingNode node, String caller, Predicate<String> groups) {
    return switch (pattern.kind()) {
      case ANYONE -> true;
      case INGRESS -> MeshCaller.isIngress(caller);
      case CLUSTER -> MeshCaller.isRemote(caller) && matchesCluster(pattern, caller);
      case SERVICE ->
          !MeshCaller.isBuiltIn(caller) && !MeshCaller.isRemote(caller) && pattern.covers(caller);
      case NODE -> pattern.covers(node.name());
      case GROUP -> groups.test(pattern.value());
      case CERTIFICATE -> node.identity().certificate().stream().anyMatch(pattern::covers);
      case ANONYMOUS, AUTHENTICATED, IDENTITY -> false;
    };
  }
}
