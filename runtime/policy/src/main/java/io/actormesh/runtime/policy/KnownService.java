package io.actormesh.runtime.policy;

import io.actormesh.runtime.config.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The current policy of one service, with the contract and ingress routes that it is validated
 * against.
 */
final class KnownService {

  private final PublishedPolicy holder;
  private volatile ResolvedPolicy resolved;
  private Map<String, OperationDefaults> contract = Map.of();

  /** The operations of this node's clients, which apply while no contract is registered. */
  private final Map<String, OperationDefaults> called = new ConcurrentHashMap<>();

  private Predicate<String> fields = path -> true;
  private Set<String> routes = Set.of();
  private volatile Map<String, List<String>> operationRoutes = Map.of();

  /** Resolves the policy of an external service, or null for a mesh service. */
  private @Nullable Function<PolicyConfig, ResolvedPolicy> externalResolver;

  /** Creates the entry of an external service, which has no contract. */
  KnownService(Function<PolicyConfig, ResolvedPolicy> externalResolver, PolicyConfig config) {
    this(externalResolver.apply(config));
    this.externalResolver = externalResolver;
  }

  KnownService(ResolvedPolicy resolved) {
    this.resolved = resolved;
    this.holder = new PublishedPolicy(resolved.policy());
  }

  PublishedPolicy holder() {
    return holder;
  }

  ServicePolicy current() {
    return holder.current();
  }

  /** Returns whether this node hosts the service or exposes it through its ingress. */
  boolean hasContract() {
    return !contract.isEmpty();
  }

  boolean isExternal() {
    return externalResolver != null;
  }

  List<String> routesOf(String operation) {
    return operationRoutes.getOrDefault(operation, List.of());
  }

  void setRoutes(Map<String, List<String>> operations, Collection<String> handlers) {
    Set<String> all = new HashSet<>(handlers);
    operations.values().forEach(all::addAll);
    routes = Set.copyOf(all);
    operationRoutes = Map.copyOf(operations);
  }

  void register(
      Map<String, OperationDefaults> next, Predicate<String> contractFields, PolicyConfig config) {
    fields = contractFields;
    if (!next.equals(contract)) {
      contract = next;
      resolved = config.resolve(resolved.service(), next);
      holder.publish(resolved.policy());
    }
  }

  /**
   * Applies the defaults of a client's contract, unless a policy was set with {@link
   * ConfiguredPolicies#publish}.
   *
   * @return whether the effective policy has changed
   */
  boolean registerClient(List<OperationDefaults> operations, PolicyConfig config) {
    // All clients share the policy, so an operation is idempotent only if their contracts agree.
    for (OperationDefaults operation : operations) {
      called.merge(
          operation.operation(),
          operation,
          (known, added) -> known.idempotent() && !added.idempotent() ? added : known);
    }
    if (resolved.policy().equals(holder.current())) {
      return resolve(config);
    }
    resolved = preview(config);
    return false;
  }

  /**
   * Resolves the policy from a new configuration. If the result is the same as before, the current
   * policy remains in effect, even if it was set with {@link ConfiguredPolicies#publish}.
   *
   * @return whether the effective policy has changed
   */
  boolean resolve(PolicyConfig config) {
    ResolvedPolicy before = resolved;
    resolved = preview(config);
    boolean changed = !resolved.policy().equals(before.policy());
    if (changed) {
      holder.publish(resolved.policy());
    }
    return changed;
  }

  /** Returns the policy that a configuration would produce, without applying it. */
  ResolvedPolicy preview(PolicyConfig config) {
    return externalResolver == null
        ? config.resolve(resolved.service(), hasContract() ? contract : calledWithValues())
        : externalResolver.apply(config);
  }

  private Map<String, OperationDefaults> calledWithValues() {
    Map<String, OperationDefaults> withValues = new TreeMap<>(called);
    withValues.values().removeIf(operation -> !operation.setsValues());
    return withValues;
  }

  /**
   * Returns errors for the settings that conflict with the contract, or an empty list if no
   * contract is registered.
   */
  List<Finding> contractErrors(PolicyConfig config) {
    return hasContract() ? contractErrors(config, contract, fields) : List.of();
  }

  /**
   * Returns errors for the settings that conflict with the given contract, which need not be
   * registered.
   */
  List<Finding> contractErrors(
      PolicyConfig config,
      Map<String, OperationDefaults> operations,
      Predicate<String> contractFields) {
    String service = resolved.service();
    List<Finding> contractErrors =
        new ArrayList<>(config.unknownOperations(service, operations.keySet()));
    contractErrors.addAll(config.invalidRules(service, operations, contractFields, routes));
    return contractErrors;
  }

  /** Returns errors for mirror rules that would duplicate calls to non-idempotent operations. */
  List<Finding> unsafeMirrors(PolicyConfig config) {
    return hasContract() ? config.unsafeMirrors(resolved.service(), contract) : List.of();
  }

  /** Returns the findings for the {@code hedge-after} settings of a policy to be published. */
  List<Finding> hedgeFindings(ServicePolicy policy, boolean stateful) {
    return HedgeRules.check(resolved, policy, contract(), stateful);
  }

  /** Returns the operations of the registered contract, or else those of the clients. */
  Map<String, OperationDefaults> contract() {
    return hasContract() ? contract : called;
  }

  Set<String> idempotentOperations() {
    return contract().values().stream()
        .filter(OperationDefaults::idempotent)
        .map(OperationDefaults::operation)
        .collect(Collectors.toSet());
  }

  EffectivePolicy effective() {
    return resolved.effective(holder.current());
  }
}
