package io.actormesh.runtime.node;

import com.typesafe.config.Config;
import io.actormesh.membership.cluster.ClusterProfile;
import io.actormesh.runtime.codec.Codecs;
import io.actormesh.runtime.codec.ContractSelfCheck;
import io.actormesh.runtime.codec.RoundTripWarnings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.PekkoAliases;
import io.actormesh.runtime.config.PekkoAssumptions;
import io.actormesh.runtime.config.PekkoOverrides;
import io.actormesh.runtime.config.SettingsCheck;
import io.actormesh.runtime.config.VersionCheck;
import io.actormesh.runtime.contract.FieldPath;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.external.ExternalSettings;
import io.actormesh.runtime.health.HealthCheck;
import io.actormesh.runtime.http.TlsSettings;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.Ingress;
import io.actormesh.runtime.node.events.ConsumerFindings;
import io.actormesh.runtime.node.events.DeclaredConsumer;
import io.actormesh.runtime.node.events.NodeTopics;
import io.actormesh.runtime.node.events.ViewFindings;
import io.actormesh.runtime.node.keyed.KeyFindings;
import io.actormesh.runtime.node.keyed.NodeDeduplication;
import io.actormesh.runtime.node.keyed.StoredState;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.OperationDefaults;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.view.View;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Version;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings, policies and contracts from which a node is started. Validation collects
 * its findings and reports them together.
 *
 * @param openTelemetry the application's OpenTelemetry instance, or null to configure tracing from
 *     the settings
 * @param hostings the services that this node hosts: those that the application declares and the
 *     settings do not exclude
 * @param httpRoutes the factories of the application's Pekko HTTP routes
 * @param checks the health checks, by service name and check name
 * @param state the persistence configuration of the node's entities
 * @param consumers the declared consumers of the services that this node hosts
 * @param views the declared views and the versions that they replace
 * @hidden
 */
@ApiStatus.Internal
public record NodePlan(
    Config application,
    ApplicationSystem system,
    NodeSettings settings,
    ConfiguredPolicies policies,
    List<Hosting<?>> hostings,
    List<ExposedService<?>> exposed,
    List<HttpRoutes> httpRoutes,
    Map<String, Map<String, HealthCheck>> checks,
    StoredState state,
    List<DeclaredConsumer> consumers,
    NodeTopics topics,
    List<View<?>> views,
    RemoteClusterPlan remoteClusters,
    List<Finding> warnings,
    @Nullable OpenTelemetry openTelemetry) {

  static NodePlan of(
      ApplicationConfig applicationConfig,
      Map<String, String> environment,
      List<Hosting<?>> services,
      Map<String, List<Class<?>>> readTypes,
      List<DeclaredConsumer> declaredConsumers,
      List<ExposedService<?>> exposed,
      List<HttpRoutes> httpRoutes,
      Map<String, Map<String, HealthCheck>> checks,
      @Nullable OpenTelemetry openTelemetry) {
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
        policies.exposes(exposedService.contract().name(), exposedService.describe());
      }
    }
    contracts.values().forEach(contract -> register(contract, policies, findings));
    findings.throwIfAny();
    contracts.values().forEach(contract -> selfCheck(contract, policies, findings));
    contracts.values().forEach(contract -> KeyFindings.check(contract, policies, findings));
    declared.forEach(hosting -> KeyFindings.checkKeyed(hosting, findings));
    AccessFindings.check(settings.profile(), names(declared), policies, findings);
    Set<String> known = new TreeSet<>(contracts.keySet());
    known.addAll(ExternalSettings.configured(application.getConfig("actormesh.external")));
    findings.addAll(policies.unknownServices(known));
    findings.addAll(SettingsCheck.checkDiscovery(settings, application));
    findings.addAll(SettingsCheck.checkHostedServices(settings, names(declared)));
    findings.addAll(ServicePublication.check(settings, application, exposed));
    findings.addAll(SettingsCheck.check(settings, deadlines(contracts.values(), policies)));
    if (settings.ingress().port().isPresent()) {
      for (ExposedService<?> exposedService : exposed) {
        ExposureFindings.check(exposedService, declared, findings);
      }
      findings.addAll(
          Ingress.check(
              settings.ingress().security(),
              exposed,
              !httpRoutes.isEmpty(),
              settings.ingress().proxy()));
    }
    ProxyFindings.check(settings.ingress(), !httpRoutes.isEmpty(), findings);
    if (!httpRoutes.isEmpty()) {
      HttpRoutesFindings.check(settings, application, findings);
    }
    if (settings.tracing().enabled() && openTelemetry == null) {
      VersionCheck.checkTracingLibraries(NodePlan.class.getClassLoader())
          .forEach(line -> findings.add(Finding.error("actormesh.tracing.enabled", "", line, "")));
    }
    findings.addAll(TlsSettings.check(settings, InstantSource.system()));
    CertificateFindings.check(
        settings,
        application,
        names(declared),
        !exposed.isEmpty() || !httpRoutes.isEmpty() || !settings.ingress().proxy().isEmpty(),
        InstantSource.system(),
        findings);
    List<Hosting<?>> hostings =
        declared.stream()
            .filter(
                hosting ->
                    topics.isSelected(
                        hosting.contract().name(), settings.node().services()::includes))
            .toList();
    RemoteClusterPlan remoteClusters =
        RemoteClusterPlan.of(application, settings, contracts, declared, policies, findings);
    boolean hasViews = !applicationConfig.views().isEmpty();
    StoredState state =
        StoredState.of(hostings, readTypes, hasViews, settings, application, findings);
    state.checkRoundTrips(findings);
    List<View<?>> views =
        ViewFindings.check(applicationConfig.views(), hostings, state, settings, findings);
    declared.forEach(hosting -> NodeDeduplication.check(hosting, state, findings));
    List<DeclaredConsumer> consumers =
        ConsumerFindings.check(declaredConsumers, declared, hostings, state, findings);
    findings.throwIfAny();
    return new NodePlan(
        application,
        system,
        settings,
        policies,
        hostings,
        List.copyOf(exposed),
        List.copyOf(httpRoutes),
        checks,
        state,
        consumers,
        topics,
        views,
        remoteClusters,
        findings.warnings(),
        openTelemetry);
  }

  /** Returns the largest request or reply size, in bytes, that any policy of this node allows. */
  int maxPayloadBytes() {
    return policies.services().stream()
        .mapToInt(service -> policies.of(service).current().maxPayload())
        .max()
        .orElse(0);
  }

  private static Set<String> names(List<Hosting<?>> hostings) {
    return hostings.stream()
        .map(hosting -> hosting.contract().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<String, Duration> deadlines(
      Iterable<ServiceContract<?>> contracts, ConfiguredPolicies policies) {
    Map<String, Duration> deadlines = new TreeMap<>();
    for (ServiceContract<?> contract : contracts) {
      ServicePolicy policy = policies.of(contract.name()).current();
      contract
          .operations()
          .forEach(
              operation ->
                  deadlines.put(
                      contract.name() + "/" + operation.name(),
                      policy.operation(operation.name()).deadline()));
    }
    return deadlines;
  }

  static <C> void register(
      ServiceContract<C> contract, ConfiguredPolicies policies, Findings findings) {
    policies.register(
        contract.name(),
        OperationDefaults.of(contract),
        path ->
            contract.operations().stream()
                .anyMatch(operation -> FieldPath.of(operation.message(), path).isPresent()),
        findings);
  }

  private static void selfCheck(
      ServiceContract<?> contract, ConfiguredPolicies policies, Findings findings) {
    contract.operations().stream()
        .flatMap(
            operation -> Stream.concat(Stream.of(operation.message()), operation.reply().stream()))
        .flatMap(RoundTripWarnings::ofMessage)
        .distinct()
        .forEach(
            warning ->
                findings.add(
                    Finding.warning(
                        contract.name(), "contract", warning.problem(), warning.fix())));
    String codec = policies.of(contract.name()).current().codec();
    for (String problem : ContractSelfCheck.check(contract, Codecs.named(codec))) {
      findings.add(
          Finding.error(
              "actormesh.services." + contract.name() + ".codec",
              "contract of " + contract.name(),
              problem,
              "Change the type of the field, or use a different codec for the service."));
    }
  }
}
