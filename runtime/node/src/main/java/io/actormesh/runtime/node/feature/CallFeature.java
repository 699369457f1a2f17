package io.actormesh.runtime.node.feature;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.router.cluster.CallerEvidence;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.evidence.EvidenceExchange;
import io.actormesh.runtime.client.quota.QuotaExchange;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.stored.RoundTripWarnings;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.SettingsCheck;
import io.actormesh.runtime.config.VersionCheck;
import io.actormesh.runtime.contract.PekkoForms;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.external.Externals;
import io.actormesh.runtime.node.network.EjectedEndpoints;
import io.actormesh.runtime.node.network.NodeRemoteClusters;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.port.AdminStart;
import io.actormesh.runtime.node.process.OptionalModule;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.LimitHolders;
import io.actormesh.runtime.telemetry.MetricSource;
import io.actormesh.runtime.time.Timers;
import io.actormesh.throttle.quota.QuotaNode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;

/** The contracts, and the calls to services inside and outside the mesh. */
record CallFeature(
    NodePlan plan,
    ActorSystem<Void> system,
    Timers timers,
    Membership membership,
    EndpointDirectory endpoints,
    EjectedEndpoints outliers,
    CallerEvidence evidence,
    QuotaNode quotas,
    Clients clients,
    Externals externals,
    NodeRemoteClusters remoteClusters,
    LimitHolders limitHolders)
    implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    ConfiguredPolicies policies = plan.policies();
    for (ServiceContract<?> contract : plan.contracts().values()) {
      selfCheck(contract, policies, findings);
      KeyFindings.check(contract, policies, findings);
      checkConstraints(contract, plan.validator(), findings);
    }
    Set<String> known = new TreeSet<>(plan.contracts().keySet());
    known.addAll(plan.features().external().names());
    findings.addAll(policies.unknownServices(known));
    findings.addAll(
        SettingsCheck.check(plan.settings(), deadlines(plan.contracts().values(), policies)));
    if (OptionalModule.ADMIN.isPresent()) {
      findings.addAll(AdminStart.validate(plan.settings().admin()));
    }
    if (plan.settings().tracing().enabled() && plan.openTelemetry() == null) {
      VersionCheck.checkTracingLibraries(NodePlan.class.getClassLoader())
          .forEach(line -> findings.add(Finding.error("actormesh.tracing.enabled", "", line, "")));
    }
  }

  @Override
  public void install(FeatureHooks hooks) {
    PekkoForms.register(
        (ExtendedActorSystem) system.classicSystem(),
        Stream.concat(
            plan.contracts().values().stream()
                .flatMap(contract -> contract.operations().stream())
                .flatMap(operation -> operation.shapes().stream()),
            plan.state().types().stream().map(StoredType::shape)));
    externals.start();
    Supplier<RegistrySnapshot> registry = membership.registry()::snapshot;
    Runnable onMembersChanged = QuotaExchange.start(system, membership, quotas, timers);
    var unused = membership.registry().subscribe(snapshot -> onMembersChanged.run());
    outliers.onChange(
        EvidenceExchange.start(system, registry, evidence, membership.lease()::isStarved, timers));
    hooks.detailedWarnings("limits", limitHolders::warnings);
    hooks.warnings("external", externals::warnings);
    hooks.warnings("remote-clusters", remoteClusters::warnings);
    hooks.metrics(out -> outliers.writeMetrics(endpoints, out));
    hooks.metrics(clients::writeMetrics);
    hooks.metric(MetricSource.QUOTAS, clients::quotaStats);
    hooks.metric(MetricSource.CALLERS, clients::callerStats);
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

  private static void checkConstraints(
      ServiceContract<?> contract, MessageValidator validator, Findings findings) {
    contract.operations().stream()
        .flatMap(operation -> validator.enforcementOf(operation).problems().stream())
        .distinct()
        .forEach(
            each ->
                findings.add(
                    Finding.warning(contract.name(), "contract", each.problem(), each.fix())));
  }
}
