package io.actormesh.runtime.node;

import io.actormesh.runtime.admin.HealthWarning;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.SettingsCheck;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.node.FeatureHooks.Phase;
import io.actormesh.runtime.telemetry.MetricSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hosted services, with their health checks and access rules. */
final class HostingFeature implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(HostingFeature.class);

  @Override
  public void validate(NodePlan plan, Findings findings) {
    AccessFindings.check(
        plan.settings().profile(), plan.declaredNames(), plan.policies(), findings);
    findings.addAll(SettingsCheck.checkHostedServices(plan.settings(), plan.declaredNames()));
  }

  @Override
  public void install(NodeParts node, FeatureHooks hooks) {
    AccessExemptions.of(node.plan()).forEach(exemption -> LOG.warn("{}", exemption));
    hooks.onStart(Phase.HOSTING, "start the hosted services", node.hosting()::hostPlanned);
    // A started node must report the actual health of its services.
    hooks.onStart(Phase.OPENING, "run the health checks", node.health()::whenChecked);
    hooks.readiness("services", node.health()::notReadyReason);
    hooks.warnings("services", node.health()::warnings);
    hooks.warnings("services", node.hosting().planned()::warnings);
    hooks.warnings(HealthWarning.ACCESS, () -> AccessExemptions.of(node.plan()));
    hooks.metric(
        MetricSource.INSTANCE_LOADS, () -> HostedServiceStatus.loads(node.host().status()));
    hooks.metric(MetricSource.HEALTH_CHECKS, node.health()::stats);
    hooks.metric(
        MetricSource.INSTANCE_ATTRIBUTES, () -> node.directory().instanceAttributes(node.id()));
    hooks.metric(MetricSource.SERVER_LIMITS, node.host()::limitStats);
    // Pekko moves a singleton only when its node leaves, so the node leaves the cluster in this
    // step. It must therefore be the last.
    hooks.onLeave(node.singletons()::handOff, node.singletons()::stopImmediately);
  }
}
