package io.actormesh.runtime.policy;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Resolves the policies in {@code actormesh.services { … }}. The layers, from lowest to highest
 * precedence, are {@code default}, the contract, the service's section and the operation's section.
 * Thread-safe; reads never block.
 */
public final class ConfiguredPolicies implements Policies {

  private static final String SECTION = "actormesh.services";

  private volatile Config files;
  private Map<String, Config> overrides = Map.of();

  /**
   * The policies from the configuration files only. {@link #config} also includes the runtime
   * overrides.
   */
  private PolicyConfig base;

  private final Map<String, KnownService> entries = new ConcurrentHashMap<>();
  private final Map<String, KnownService> externals = new ConcurrentHashMap<>();
  private volatile PolicyConfig config;
  private volatile Consumer<String> listener = service -> {};
  private volatile Set<String> headers;
  private boolean faultsForbidden;
  private Predicate<String> stateful = service -> false;
  private final Map<String, Set<String>> localOperations = new ConcurrentHashMap<>();

  private ConfiguredPolicies(Config files, PolicyConfig config) {
    this.files = files;
    this.base = config;
    this.config = config;
    this.headers = collectHeaders(config);
  }

  /**
   * Loads the policies from the configuration.
   *
   * @param config the complete, resolved configuration, with {@code reference.conf} as its fallback
   * @throws ConfigurationException if the configuration is invalid; the exception lists all errors
   */
  public static ConfiguredPolicies load(Config config) {
    Findings findings = new Findings();
    ConfiguredPolicies policies = load(config, findings);
    findings.throwIfAny();
    return policies;
  }

  /**
   * Loads the policies and adds any problems to {@code findings} instead of throwing. The result
   * must not be used if there are errors.
   */
  public static ConfiguredPolicies load(Config config, Findings findings) {
    return new ConfiguredPolicies(config, PolicyConfig.read(config, findings));
  }

  /**
   * {@inheritDoc}
   *
   * <p>A service without specific settings gets the defaults. Pass only the names of known
   * services, never untrusted input, because an entry is retained for every requested name.
   */
  @Override
  public PublishedPolicy of(String service) {
    return entry(service).holder();
  }

  /**
   * Returns the policy of an external service. If this node has a contract with the same name, the
   * section in {@code actormesh.services} belongs to the contract and does not apply.
   */
  public synchronized PublishedPolicy ofExternal(String service, ExternalDefaults defaults) {
    Function<PolicyConfig, ResolvedPolicy> resolver =
        current -> current.resolveExternal(service, defaults, !serves(service));
    return externals.computeIfAbsent(service, name -> new KnownService(resolver, config)).holder();
  }

  /**
   * Registers the contract of a service that this node hosts or calls. Registering a changed
   * contract replaces the previous one and resolves the policy again, which discards any policy set
   * with {@link #publish}.
   *
   * @throws ConfigurationException if the configuration refers to an operation that is not in the
   *     contract
   */
  public void register(String service, Collection<OperationDefaults> operations) {
    Findings findings = new Findings();
    register(service, operations, findings);
    findings.throwIfAny();
  }

  /**
   * Registers a contract and adds any problems to {@code findings} instead of throwing. The
   * contract is not registered if there are errors.
   */
  public void register(
      String service, Collection<OperationDefaults> operations, Findings findings) {
    register(service, operations, path -> true, findings);
  }

  /**
   * Registers a contract and also validates the message fields that rules refer to. Adds any
   * problems to {@code findings}.
   *
   * @param fields tests whether a message of the contract has a single value at a path such as
   *     {@code customer.id}; rules that refer to any other path are errors
   */
  public synchronized void register(
      String service,
      Collection<OperationDefaults> operations,
      Predicate<String> fields,
      Findings findings) {
    Map<String, OperationDefaults> contract = new TreeMap<>();
    operations.forEach(operation -> contract.put(operation.operation(), operation));
    // The contract is checked against the files, not the runtime overrides, because the mesh's
    // policies may refer to a newer contract than this node has.
    List<Finding> errors = new ArrayList<>(entry(service).contractErrors(base, contract, fields));
    errors.addAll(config.unsafeMirrors(service, contract));
    findings.addAll(errors);
    if (errors.isEmpty()) {
      entry(service).register(contract, fields, config);
      onPolicyChanged(service);
    }
  }

  /** {@inheritDoc} */
  @Override
  public void registerClient(ServiceContract<?> contract) {
    List<OperationDefaults> operations = OperationDefaults.of(contract);
    synchronized (this) {
      if (entry(contract.name()).registerClient(operations, config)) {
        onPolicyChanged(contract.name());
      }
    }
  }

  /**
   * Declares the routes through which this node's ingress exposes a service. Must be called before
   * {@link #register}, which reports rules that refer to other routes.
   *
   * @param operations the routes of each operation, such as {@code GET /orders/{id}}
   * @param handlers the routes of the plain handlers, which can call any operation
   */
  public synchronized void exposes(
      String service, Map<String, List<String>> operations, Collection<String> handlers) {
    entry(service).setRoutes(operations, handlers);
  }

  @Override
  public List<String> routesOf(String service, String operation) {
    return entry(service).routesOf(operation);
  }

  /**
   * Replaces the policy of a service immediately. Calls in flight keep the policy that they started
   * with.
   *
   * @throws ConfigurationException if the policy has out-of-range or conflicting values
   * @throws IllegalArgumentException if the policy belongs to another service
   */
  public synchronized void publish(String service, ServicePolicy policy) {
    if (!policy.service().equals(service)) {
      throw new IllegalArgumentException(
          "policy.service: " + policy.service() + " (expected: " + service + ")");
    }
    Findings findings = new Findings();
    PolicyCheck.check(policy, config.groups(), findings);
    findings.addAll(ClusterRules.unknownClusters(policy, config.clusters()));
    findings.addAll(entry(service).hedgeFindings(policy, stateful.test(service)));
    if (faultsForbidden && !policy.traffic().faults().isEmpty()) {
      findings.add(
          PolicyConfig.faultError("actormesh.services." + service + "." + FaultRules.KEY, ""));
    }
    findings.throwIfAny();
    entry(service).holder().publish(policy);
    displayedEntry(service).holder().publish(policy);
    onPolicyChanged(service);
  }

  /**
   * Disables fault injection: reports existing {@code faults} rules as errors and rejects future
   * policies that contain any.
   *
   * @param findings receives the errors
   */
  public synchronized void forbidFaults(Findings findings) {
    faultsForbidden = true;
    findings.addAll(config.faults());
  }

  /**
   * Sets the listener that receives the name of a service after its new policy takes effect, so
   * that state derived from the policy can be precomputed. Replaces the previous listener.
   */
  public void onChange(Consumer<String> changed) {
    listener = changed;
  }

  /**
   * Applies runtime overrides on top of the configuration files, replacing all previous overrides.
   * They take effect with the next call. Nothing is changed if there are errors.
   *
   * @param sections the overrides for {@code actormesh.services.<name>}, by service name or {@code
   *     default}
   * @param findings receives the errors and warnings
   */
  public synchronized void overlay(Map<String, Config> sections, Findings findings) {
    PolicyConfig next = readAndValidate(sections, findings);
    if (findings.errors().isEmpty()) {
      apply(next, sections);
    }
  }

  /**
   * Applies overrides that the mesh has already accepted, possibly without validation by this node.
   * Unlike {@link #overlay}, this method accepts rules for operations and fields that are missing
   * from this node's contracts.
   *
   * @return the errors; if there are any, nothing was changed
   */
  public synchronized List<Finding> adopt(Map<String, Config> sections) {
    Findings findings = new Findings();
    PolicyConfig next = readAccepted(sections, findings);
    if (findings.errors().isEmpty()) {
      apply(next, sections);
    }
    return findings.errors();
  }

  /** Returns the errors that {@link #adopt} would report, without changing any policy. */
  public synchronized List<Finding> judge(Map<String, Config> sections) {
    Findings findings = new Findings();
    PolicyConfig unused = readAccepted(sections, findings);
    return findings.errors();
  }

  private PolicyConfig readAccepted(Map<String, Config> sections, Findings findings) {
    PolicyConfig next = read(sections, findings);
    entries.values().forEach(entry -> findings.addAll(entry.unsafeMirrors(next)));
    return next;
  }

  /**
   * Takes over the configuration files of other policies. The runtime overrides still apply.
   *
   * @param switchRoutes runs while both the added and the removed sections apply, so that no route
   *     is ever without its policy. If it throws, the previous files are restored
   * @throws ConfigurationException if the files conflict with the overrides
   */
  public void reload(ConfiguredPolicies next, Runnable switchRoutes) {
    Config previous = files;
    Map<String, ConfigValue> both = new TreeMap<>(previous.getObject(SECTION));
    both.putAll(next.files.getObject(SECTION));
    Findings findings = new Findings();
    synchronized (this) {
      var unused = PolicyConfig.read(merge(next.files, overrides), findings);
    }
    findings.throwIfAny();
    Config result = previous;
    try {
      useFiles(next.files.withValue(SECTION, ConfigValueFactory.fromMap(both)));
      switchRoutes.run();
      result = next.files;
    } finally {
      useFiles(result);
    }
  }

  private synchronized void useFiles(Config next) {
    files = next;
    base = PolicyConfig.read(next, new Findings());
    apply(read(overrides, new Findings()), overrides);
  }

  private void apply(PolicyConfig next, Map<String, Config> sections) {
    overrides = Map.copyOf(sections);
    config = next;
    forEachEntry(
        (service, entry) -> {
          if (entry.resolve(next)) {
            onPolicyChanged(service);
          }
        });
  }

  /**
   * Returns the policies that {@link #overlay} would produce, without applying them.
   *
   * @return the policies that would change, by service name
   */
  public synchronized Map<String, Prospect> preview(
      Map<String, Config> sections, Findings findings) {
    PolicyConfig next = readAndValidate(sections, findings);
    Map<String, Prospect> changed = new TreeMap<>();
    if (findings.errors().isEmpty()) {
      forEachEntry(
          (service, entry) -> {
            ResolvedPolicy resolved = entry.preview(next);
            if (!resolved.policy().equals(entry.current())) {
              ServicePolicy policy = resolved.policy();
              changed.put(
                  service,
                  new Prospect(
                      policy,
                      resolved.effective(policy),
                      entry.idempotentOperations(),
                      entry.isExternal()));
            }
          });
    }
    return changed;
  }

  private void onPolicyChanged(String service) {
    headers = collectHeaders(config);
    listener.accept(service);
  }

  private Set<String> collectHeaders(PolicyConfig policyConfig) {
    Set<String> names = new HashSet<>();
    policyConfig.policies().forEach(policy -> names.addAll(policy.headers()));
    entries.values().forEach(entry -> names.addAll(entry.current().headers()));
    return Set.copyOf(names);
  }

  private PolicyConfig readAndValidate(Map<String, Config> sections, Findings findings) {
    PolicyConfig next = read(sections, findings);
    for (KnownService entry : entries.values()) {
      findings.addAll(entry.contractErrors(next));
      findings.addAll(entry.unsafeMirrors(next));
    }
    checkClusterRules(next, findings);
    checkHedging(next, findings);
    return next;
  }

  private PolicyConfig read(Map<String, Config> sections, Findings findings) {
    PolicyConfig next = PolicyConfig.read(merge(files, sections), findings);
    if (faultsForbidden) {
      findings.addAll(next.faults());
    }
    return next;
  }

  private static Config merge(Config files, Map<String, Config> sections) {
    Config merged = files;
    for (Map.Entry<String, Config> section : sections.entrySet()) {
      String path = ConfigUtil.joinPath("actormesh", "services", section.getKey());
      merged = section.getValue().atPath(path).withFallback(merged);
    }
    return merged;
  }

  /**
   * Returns the lowercase names of the request headers that any policy refers to, including the
   * policies of services that only other nodes call. The same instance is returned until a policy
   * changes.
   */
  public Set<String> headers() {
    return headers;
  }

  /** Returns the endpoint groups ({@code actormesh.groups}) that policies can refer to. */
  public Groups groups() {
    return config.groups();
  }

  /**
   * Returns the effective policy of a service in the form that {@link #preview} uses for a proposed
   * policy.
   */
  public Prospect present(String service) {
    KnownService entry = displayedEntry(service);
    return new Prospect(
        entry.current(), entry.effective(), entry.idempotentOperations(), entry.isExternal());
  }

  /** Returns the effective policy of a service with the origin of each value. */
  public EffectivePolicy effective(String service) {
    return displayedEntry(service).effective();
  }

  /** Returns whether this node hosts a service or exposes it over HTTP. */
  public boolean serves(String service) {
    KnownService entry = entries.get(service);
    return entry != null && entry.hasContract();
  }

  /**
   * Returns the names of all services that are configured, are registered or have been looked up.
   */
  public Set<String> services() {
    Set<String> services = new TreeSet<>(config.services());
    services.addAll(entries.keySet());
    services.addAll(externals.keySet());
    return services;
  }

  /**
   * Returns warnings for configured services whose names appear to be misspellings of a known
   * contract name. Other unknown names are assumed to be services that this node only calls.
   */
  public List<Finding> unknownServices(Set<String> known) {
    return config.unknownServices(known);
  }

  private void forEachEntry(BiConsumer<String, KnownService> action) {
    entries.forEach(action);
    externals.forEach(action);
  }

  /** Returns the entry that the section with a service's name applies to. */
  private KnownService displayedEntry(String service) {
    KnownService external = externals.get(service);
    return external == null || serves(service) ? entry(service) : external;
  }

  private KnownService entry(String service) {
    KnownService existing = entries.get(service);
    return existing != null
        ? existing
        : requireNonNull(
            entries.computeIfAbsent(
                service, name -> new KnownService(config.resolve(name, Map.of()))));
  }

  /**
   * Registers the calls that cannot be sent to another cluster or be hedged, and checks the current
   * policies against them. Later policy changes are checked in the same way.
   *
   * @param statefulServices tests whether a service is keyed, a singleton or external
   * @param operations the operations with actor references, by service
   */
  public synchronized void keepLocal(
      Predicate<String> statefulServices, Map<String, Set<String>> operations, Findings findings) {
    stateful = stateful.or(statefulServices);
    localOperations.putAll(operations);
    checkClusterRules(config, findings);
    checkHedging(config, findings);
  }

  private void checkHedging(PolicyConfig next, Findings findings) {
    for (String service : next.services()) {
      Map<String, OperationDefaults> contract = contractOf(service);
      ResolvedPolicy resolved = next.resolve(service, contract);
      findings.addAll(
          HedgeRules.check(resolved, resolved.policy(), contract, stateful.test(service)));
    }
  }

  private Map<String, OperationDefaults> contractOf(String service) {
    KnownService entry = entries.get(service);
    return entry == null ? Map.of() : entry.contract();
  }

  /**
   * Returns whether an operation has exactly one reply and no streams. Returns true if this node
   * does not know the operation.
   */
  public synchronized boolean isUnary(String service, String operation) {
    OperationDefaults declared = contractOf(service).get(operation);
    return declared == null || declared.unary();
  }

  private void checkClusterRules(PolicyConfig next, Findings findings) {
    if (!next.clusters().isEmpty()) {
      for (String service : next.services()) {
        findings.addAll(
            next.clusterFindings(
                service, stateful.test(service), localOperations.getOrDefault(service, Set.of())));
      }
    }
  }

  /** Returns the policy of a mesh service that has no section. */
  public ServicePolicy defaults() {
    return config.resolve("default", Map.of()).policy();
  }

  /** Returns the current policy of a mesh service or an external service. */
  public ServicePolicy current(String service) {
    return displayedEntry(service).current();
  }

  /** Returns whether the section of an external service or of its operation sets a deadline. */
  public boolean setsExternalDeadline(String service, String operation) {
    return !serves(service) && config.setsDeadline(service, operation);
  }

  /** {@inheritDoc} */
  @Override
  public boolean hasConfiguredDeadline(String service, String operation) {
    Duration builtIn =
        ConfigFactory.defaultReference(getClass().getClassLoader())
            .getDuration("actormesh.services.default.deadline");
    return config.setsDeadline(service, operation)
        || !of(service).current().operation(operation).deadline().equals(builtIn);
  }
}
