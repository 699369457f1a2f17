package io.actormesh.runtime.policy;

import com.typesafe.config.Config;
import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.policy.EffectivePolicy.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads {@code actormesh.services}. */
final class PolicyConfig {

  private static final String DEFAULT = "default";
  private static final String OPERATIONS = "operations";

  private final StrictConfig root;
  private final SettingsLayer defaults;
  private final Map<String, ServiceLayers> services;
  private final Groups groups;
  private final Set<String> clusters;

  private PolicyConfig(
      StrictConfig root,
      SettingsLayer defaults,
      Map<String, ServiceLayers> services,
      Groups groups,
      Set<String> clusters) {
    this.clusters = clusters;
    this.root = root;
    this.defaults = defaults;
    this.services = services;
    this.groups = groups;
  }

  static PolicyConfig read(Config config, Findings findings) {
    StrictConfig root = StrictConfig.of(config, "actormesh.services", findings);
    Groups groups = TrafficGroups.read(config, findings);
    StrictConfig section = root.section(DEFAULT);
    SettingsLayer defaults = SettingsLayer.read(section, ServiceLayers.KEYS, Level.DEFAULT);
    PolicyCheck.checkConflicts(section, defaults, defaults);
    TrafficGroups.check(section, defaults, groups);
    Set<String> clusters = RemoteClusterSettings.callable(config);
    ClusterRules.checkNames(section, defaults, clusters);
    Map<String, ServiceLayers> services = new TreeMap<>();
    for (String name : root.names()) {
      if (!name.equals(DEFAULT)) {
        ServiceLayers layers = ServiceLayers.read(root.section(name));
        PolicyCheck.checkConflicts(root.section(name), layers.service(), defaults);
        PolicyCheck.checkUnused(root.section(name), layers.service(), defaults, findings);
        TrafficGroups.check(root.section(name), layers.service(), groups);
        ClusterRules.checkNames(root.section(name), layers.service(), clusters);
        services.put(name, layers);
      }
    }
    root.rejectUnknownKeys();
    return new PolicyConfig(root, defaults, services, groups, clusters);
  }

  /** Returns the remote clusters that this node can call. */
  Set<String> clusters() {
    return clusters;
  }

  /** Checks the settings of a service that send calls to other clusters. */
  List<Finding> clusterFindings(String service, boolean stateful, Set<String> localOperations) {
    return ClusterRules.checkService(
        root.section(service),
        resolve(service, Map.of()).policy().traffic(),
        stateful,
        localOperations);
  }

  /** Returns the default policy and the policy of each configured service. */
  Stream<ServicePolicy> policies() {
    return Stream.concat(Stream.of(DEFAULT), services.keySet().stream())
        .map(name -> resolve(name, Map.of()).policy());
  }

  /**
   * Returns an error for each section with fault rules. Used on nodes that disable fault injection.
   */
  List<Finding> faults() {
    return root.names().stream()
        .map(root::section)
        .filter(
            section -> section.has(FaultRules.KEY) && !section.sections(FaultRules.KEY).isEmpty())
        .map(section -> faultError(section.path(FaultRules.KEY), section.origin(FaultRules.KEY)))
        .toList();
  }

  static Finding faultError(String path, String origin) {
    return Finding.error(
        path,
        origin,
        "fault injection is disabled on this node",
        "Remove the faults setting, or set actormesh.node.faults = on");
  }

  /** Returns the groups that rules can refer to. */
  Groups groups() {
    return groups;
  }

  Set<String> services() {
    return services.keySet();
  }

  ResolvedPolicy resolve(String service, Map<String, OperationDefaults> contract) {
    return layers(service).resolve(service, defaults, contract);
  }

  /**
   * Resolves the policy of an external service.
   *
   * @param ownsSection whether the section with the service's name applies
   */
  ResolvedPolicy resolveExternal(String service, ExternalDefaults external, boolean ownsSection) {
    ServiceLayers layers = ownsSection ? layers(service) : ServiceLayers.none();
    return layers.resolve(service, external.layer(service).withFallback(defaults), Map.of());
  }

  List<Finding> unknownOperations(String service, Set<String> known) {
    List<Finding> unknown = new ArrayList<>();
    if (service.equals(DEFAULT)) {
      unknown.add(
          Finding.error(
              root.path(DEFAULT),
              "",
              "the service name default is reserved",
              "Rename the service in its contract"));
    }
    for (String operation : layers(service).operations()) {
      if (!known.contains(operation)) {
        StrictConfig section = root.section(service).section(OPERATIONS);
        String problem = "the contract of " + service + " has no such operation";
        unknown.add(
            Finding.error(
                section.pathOf(operation),
                section.originOf(operation),
                problem,
                suggestFix(operation, known)));
      }
    }
    return unknown;
  }

  /**
   * Returns an error for each rule that refers to an operation, field or route that the service
   * does not have.
   *
   * @param routes the routes through which this node's ingress exposes the service, if any
   */
  List<Finding> invalidRules(
      String service,
      Map<String, OperationDefaults> contract,
      Predicate<String> fields,
      Set<String> routes) {
    StrictConfig section = root.section(service);
    ServicePolicy policy = resolve(service, contract).policy();
    return RuleTargetCheck.check(section, policy, contract.keySet(), fields, routes);
  }

  /**
   * Returns errors for a service's mirror rules that would duplicate calls to non-idempotent
   * operations.
   */
  List<Finding> unsafeMirrors(String service, Map<String, OperationDefaults> contract) {
    StrictConfig section = root.section(service);
    return section.has(MirrorRules.KEY)
        ? MirrorRules.findUnsafe(section, resolve(service, contract).policy(), contract.keySet())
        : List.of();
  }

  /**
   * Returns findings for service names that resemble a known name. Any other unknown name is
   * assumed to be a service that this node only calls.
   */
  List<Finding> unknownServices(Set<String> known) {
    return services.keySet().stream()
        .filter(service -> !known.contains(service))
        .flatMap(
            service ->
                NearestKey.of(service, known).map(suggestion -> typo(service, suggestion)).stream())
        .toList();
  }

  /** A typo is an error if it would leave the intended service without its access settings. */
  private Finding typo(String service, String suggestion) {
    if (configuresAccess(service) && !configuresAccess(suggestion)) {
      return Finding.error(
          root.pathOf(service),
          root.originOf(service),
          "this node has no contract with this service name, and "
              + suggestion
              + " has no access settings",
          "Did you mean "
              + suggestion
              + "? If both services exist, set "
              + root.pathOf(suggestion)
              + ".access.default or its rules");
    }
    return Finding.warning(
        root.pathOf(service),
        root.originOf(service),
        "this node has no contract with this service name",
        "Did you mean " + suggestion + "?");
  }

  private boolean configuresAccess(String service) {
    SettingsLayer layer = layers(service).service();
    return layer.has(AccessKeys.RULES) || layer.has(AccessKeys.DEFAULT);
  }

  private ServiceLayers layers(String service) {
    return services.getOrDefault(service, ServiceLayers.none());
  }

  private static String suggestFix(String name, Set<String> known) {
    return NearestKey.of(name, known)
        .map(suggestion -> "Did you mean " + suggestion + "?")
        .orElseGet(() -> "Available operations: " + String.join(", ", new TreeSet<>(known)));
  }

  boolean setsDeadline(String service, String operation) {
    return layers(service).setsDeadline(operation);
  }
}
