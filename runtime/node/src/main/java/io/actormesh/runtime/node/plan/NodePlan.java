package io.actormesh.runtime.node.plan;

import com.typesafe.config.Config;
import io.actormesh.membership.cluster.ClusterProfile;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.config.FeatureSettings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.PekkoAliases;
import io.actormesh.runtime.config.PekkoAssumptions;
import io.actormesh.runtime.config.PekkoOverrides;
import io.actormesh.runtime.config.SpringFiles;
import io.actormesh.runtime.contract.FieldPath;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.durable.StoredState;
import io.actormesh.runtime.health.HealthCheck;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.node.HttpRoutes;
import io.actormesh.runtime.node.NodeContainer;
import io.actormesh.runtime.node.process.OptionalModule;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.OperationDefaults;
import io.actormesh.runtime.view.View;
import io.opentelemetry.api.OpenTelemetry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.pekko.Version;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings, policies and contracts from which a node is started. Validation collects
 * its findings and reports them together.
 *
 * @param openTelemetry the application's OpenTelemetry instance, or null to configure tracing from
 *     the settings
 * @param contracts the contracts of the declared and the exposed services, by name
 * @param declared the services that the application declares
 * @param hostings the declared services that the settings do not exclude from this node
 * @param httpRoutes the factories of the application's Pekko HTTP routes
 * @param checks the health checks, by service name and check name
 * @param state the persistence configuration of the node's entities
 * @param consumers the declared consumers, including those of excluded services
 * @param views the declared views and the versions that they replace
 * @param container the container in whose lifecycle the node runs, if any
 */
public record NodePlan(
    Config application,
    ApplicationSystem system,
    NodeSettings settings,
    FeatureSettings features,
    ConfiguredPolicies policies,
    Map<String, ServiceContract<?>> contracts,
    List<Hosting<?>> declared,
    List<Hosting<?>> hostings,
    List<ExposedService<?>> exposed,
    List<HttpRoutes> httpRoutes,
    HttpHooks http,
    Map<String, Map<String, HealthCheck>> checks,
    StoredState state,
    List<DeclaredConsumer> consumers,
    NodeTopics topics,
    List<View<?>> views,
    RemoteClusterPlan remoteClusters,
    Optional<NodeContainer> container,
    MessageValidator validator,
    Findings findings,
    @Nullable OpenTelemetry openTelemetry) {

  public static NodePlan of(
      ApplicationConfig applicationConfig,
      Map<String, String> environment,
      List<Hosting<?>> services,
      Map<String, List<Class<?>>> readTypes,
      List<DeclaredConsumer> declaredConsumers,
      List<ExposedService<?>> exposed,
      List<HttpRoutes> httpRoutes,
      Map<String, Map<String, HealthCheck>> checks,
      @Nullable OpenTelemetry openTelemetry,
      BiConsumer<NodePlan, Findings> featureChecks) {
    Findings findings = new Findings();
    ApplicationSystem system = applicationConfig.system();
    NodeTopics topics = applicationConfig.topics().plan(services, findings);
    List<Hosting<?>> declared = topics.addTo(services);
    Config withDefaults =
        OptionalModule.adjustDefaults(applicationConfig.load())
            .withFallback(applicationConfig.topics().defaults());
    Config rawConfig =
        ClusterProfile.resolved(
            PekkoAliases.apply(withDefaults, environment, system.name(), findings));
    findings.addAll(applicationConfig.checkStraySettings(rawConfig));
    LoadedSettings loaded = LoadedSettings.load(rawConfig, environment, findings);
    NodeSettings settings = loaded.settings();
    Config application = loaded.config();
    OptionalModule.check(settings, findings);
    findings.addAll(SpringFiles.check(withDefaults, NodePlan.class.getClassLoader()));
    PekkoAssumptions.check(Version.current(), NodePlan.class.getClassLoader())
        .ifPresent(findings::add);
    findings.addAll(PekkoOverrides.checkTls(settings, application));
    ConfiguredPolicies policies = ConfiguredPolicies.load(rawConfig, findings);
    if (!settings.node().faults()) {
      policies.forbidFaults(findings);
    }
    Map<String, ServiceContract<?>> contracts = new LinkedHashMap<>();
    declared.forEach(hosting -> contracts.put(hosting.contract().name(), hosting.contract()));
    // A lambda here would load the ingress classes, which may not be on the class path.
    for (ExposedService<?> exposedService : exposed) {
      contracts.put(exposedService.contract().name(), exposedService.contract());
      if (settings.ingress().port().isPresent()) {
        policies.exposes(
            exposedService.contract().name(),
            exposedService.routesByOperation(),
            applicationConfig.http.handlerLabels());
      }
    }
    contracts.values().forEach(contract -> register(contract, policies, findings));
    findings.throwIfAny();
    List<Hosting<?>> hostings =
        declared.stream()
            .filter(
                hosting ->
                    topics.isSelected(
                        hosting.contract().name(), settings.node().services()::includes))
            .toList();
    RemoteClusterPlan remoteClusters =
        RemoteClusterPlan.of(loaded.features(), settings, contracts, declared, policies, findings);
    List<View<?>> views =
        applicationConfig.views().stream()
            .flatMap(view -> view.versions().stream())
            .distinct()
            .toList();
    Map<String, List<Class<?>>> types = new LinkedHashMap<>(readTypes);
    hostings.stream()
        .filter(hosting -> hosting.keyed().isPresent())
        .forEach(hosting -> types.put(hosting.contract().name(), hosting.stored()));
    NodePlan plan =
        new NodePlan(
            application,
            system,
            settings,
            loaded.features(),
            policies,
            contracts,
            declared,
            hostings,
            List.copyOf(exposed),
            List.copyOf(httpRoutes),
            applicationConfig.http,
            checks,
            StoredState.of(
                types,
                service ->
                    contracts.containsKey(service)
                        ? contracts.get(service).conversions()
                        : applicationConfig.readConversions().getOrDefault(service, List.of()),
                !views.isEmpty(),
                settings,
                application,
                findings),
            List.copyOf(declaredConsumers),
            topics,
            views,
            remoteClusters,
            applicationConfig.container(),
            applicationConfig
                .container()
                .map(container -> MessageValidator.DEFAULT.withFactory(container::createValidator))
                .orElse(MessageValidator.DEFAULT),
            findings,
            openTelemetry);
    plan.checkReassemblyLimit();
    featureChecks.accept(plan, findings);
    findings.throwIfAny();
    return plan;
  }

  /** Returns the largest request or reply size, in bytes, that any policy of this node allows. */
  public int maxPayloadBytes() {
    return policies.services().stream()
        .mapToInt(service -> policies.of(service).current().maxPayload())
        .max()
        .orElse(0);
  }

  private void checkReassemblyLimit() {
    if (settings.link().maxReassembly() < maxPayloadBytes()) {
      findings.add(
          Finding.error(
              "actormesh.link.max-reassembly",
              "",
              "the limit must be at least the largest max-payload, " + maxPayloadBytes() + " bytes",
              "Raise the limit, or lower max-payload"));
    }
  }

  /** Returns whether the application's own code serves HTTP requests, and may call any service. */
  public boolean hasApplicationRoutes() {
    return !httpRoutes.isEmpty() || http.handlers() != null;
  }

  public List<Finding> warnings() {
    return findings.warnings();
  }

  public Set<String> declaredNames() {
    return declared.stream()
        .map(hosting -> hosting.contract().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public static <C> void register(
      ServiceContract<C> contract, ConfiguredPolicies policies, Findings findings) {
    policies.register(
        contract.name(),
        OperationDefaults.of(contract),
        path ->
            contract.operations().stream()
                .anyMatch(operation -> FieldPath.of(operation.message(), path).isPresent()),
        findings);
  }
}
