package io.actormesh.runtime.access;

import io.actormesh.membership.tls.PeerIdentity;
import io.actormesh.runtime.access.CallerDecision.Step;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.CallerPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Evaluates the access rules of a policy for a caller. */
final class AccessEvaluation {

  private final AccessGate gate;
  private final AccessTarget target;
  private final String service;
  private final String operation;
  private final AccessPolicy policy;

  AccessEvaluation(AccessGate gate, AccessTarget target, AccessPolicy policy) {
    this.gate = gate;
    this.target = target;
    this.service = target.service();
    this.operation = target.operation();
    this.policy = policy;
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
      return new CallerDecision(List.of(new Step(List.of(), denial)));
    }
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < policy.rules().size(); i++) {
      AccessRule rule = policy.rules().get(i);
      if (!target.isSelectedBy(rule)) {
        continue;
      }
      boolean matched =
          rule.callers().stream()
              .filter(pattern -> !rule.allow() || isNodeNameAuthorized(pattern, node))
              .filter(pattern -> !rule.allow() || !describesForwarder(pattern, caller))
              .anyMatch(pattern -> matches(pattern, node, caller, groups));
      List<CallerPattern> identities =
          matched
              ? List.of()
              : rule.callers().stream().filter(AccessEvaluation::isIdentityPattern).toList();
      if (matched || !identities.isEmpty()) {
        String reason = "denied by rule " + (i + 1) + " of access.rules in the service's policy.";
        steps.add(
            new Step(identities, rule.allow() ? null : denial(messagePrefix + reason, caller)));
      }
      if (matched) {
        return new CallerDecision(steps);
      }
    }
    steps.add(
        new Step(
            List.of(), defaultDenial(messagePrefix, caller, callerIsNode ? "node:" : "service:")));
    return new CallerDecision(steps);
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
   * Returns the denial that applies when no rule matches, or {@code null} if the call is allowed.
   * Three kinds of callers are exempt from {@code access.default}: ingresses, which have separate
   * access rules; mirrored calls, whose originals were already admitted; and a service that calls
   * itself, for example to deliver reminders.
   */
  private @Nullable AccessDenial defaultDenial(String messagePrefix, String caller, String kind) {
    if (!policy.otherwise().denies(gate.prod())
        || MeshCaller.isBuiltIn(caller)
        || caller.equals(service)) {
      return null;
    }
    String setting =
        policy.otherwise() == AccessPolicy.Otherwise.DENY
            ? "deny"
            : "auto, which denies calls in the prod profile";
    String reason =
        "no rule in the service's access.rules allows the call, and access.default is "
            + setting
            + ". To allow the call, add { allow = [\""
            + (MeshCaller.isRemote(caller)
                ? "cluster:" + MeshCaller.remotePath(caller)
                : kind + caller)
            + "\"], operations = ["
            + (target.kind() == AccessTarget.Kind.STORED_DATA ? '"' + operation + '"' : operation)
            + "] } to access.rules.";
    return denial(messagePrefix + reason, caller);
  }

  private AccessDenial denial(String reason, String caller) {
    return new AccessDenial(
        reason, policy.dryRun(), gate.denials().of(service, operation, caller, policy.dryRun()));
  }

  private static boolean isIdentityPattern(CallerPattern pattern) {
    return switch (pattern.kind()) {
      case ANONYMOUS, AUTHENTICATED, IDENTITY -> true;
      default -> false;
    };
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
