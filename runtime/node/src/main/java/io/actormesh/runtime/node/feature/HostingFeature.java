package io.actormesh.runtime.node.feature;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.admin.HealthWarning;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.SettingsCheck;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.node.ServiceDirectory;
import io.actormesh.runtime.node.hosting.HostedHealth;
import io.actormesh.runtime.node.hosting.ServiceHosting;
import io.actormesh.runtime.node.hosting.SingletonServices;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.telemetry.MetricSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hosted services, with their health checks and access rules. */
record HostingFeature(
    NodePlan plan,
    NodeId id,
    ActorSystem<?> system,
    Host host,
    ServiceHosting hosting,
    HostedHealth health,
    SingletonServices singletons,
    ServiceDirectory directory)
    implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(HostingFeature.class);

  static void validate(NodePlan plan, Findings findings) {
    AccessFindings.check(plan, findings);
    findings.addAll(SettingsCheck.checkHostedServices(plan.settings(), plan.declaredNames()));
  }

  @Override
  public void install(FeatureHooks hooks) {
    AccessExemptions.of(plan).forEach(exemption -> LOG.warn("{}", exemption));
    hooks.onStart(Phase.HOSTING, "start the hosted services", hosting::hostPlanned);
    // A started node must report the actual health of its services.
    hooks.onStart(Phase.OPENING, "run the health checks", health::whenChecked);
    hooks.readiness("services", health::notReadyReason);
    hooks.warnings("services", health::warnings);
    hooks.warnings("services", hosting.planned()::warnings);
    hooks.warnings(HealthWarning.ACCESS, () -> AccessExemptions.of(plan));
    hooks.metric(MetricSource.INSTANCE_LOADS, () -> HostedServiceStatus.loads(host.status()));
    hooks.metrics(health::writeMetrics);
    hooks.metrics(out -> directory.writeMetrics(id, out));
    hooks.metric(MetricSource.SERVER_LIMITS, host::limitStats);
    // Pekko moves a singleton only when its node leaves, so the node leaves the cluster in this
    // step. It must therefore be the last.
    hooks.onLeave(singletons::handOff, singletons::stopImmediately);
  }
}
