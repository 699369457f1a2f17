package io.actormesh.runtime.node;

import io.actormesh.membership.tls.ReloadingCredentials;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.SeparateMeshCheck;
import io.actormesh.runtime.config.SettingsCheck;
import io.actormesh.runtime.http.TlsSettings;
import io.actormesh.runtime.node.FeatureHooks.Phase;
import io.actormesh.runtime.telemetry.CertificateSnapshot;
import io.actormesh.runtime.telemetry.MetricSource;
import java.time.InstantSource;
import java.util.Optional;

/** The membership, the cluster-wide policies and the TLS between nodes. */
final class MeshFeature implements Feature {

  @Override
  public void validate(NodePlan plan, Findings findings) {
    NodeSettings settings = plan.settings();
    findings.addAll(SettingsCheck.checkDiscovery(settings, plan.application()));
    SeparateMeshCheck.check(settings, plan.application()).ifPresent(findings::add);
    findings.addAll(ServicePublication.check(settings, plan.application(), plan.exposed()));
    findings.addAll(TlsSettings.check(settings, InstantSource.system()));
    boolean hasRoutes =
        !plan.exposed().isEmpty()
            || !plan.httpRoutes().isEmpty()
            || !settings.ingress().proxy().isEmpty();
    CertificateFindings.check(
        settings,
        plan.application(),
        plan.declaredNames(),
        hasRoutes,
        InstantSource.system(),
        findings);
  }

  @Override
  public void install(NodeParts node, FeatureHooks hooks) {
    var unusedRoutes = node.registry().subscribe(node.endpoints()::accept);
    var unusedLinks = node.registry().subscribe(node.links()::onRegistryChanged);
    var unusedAuthorization = node.registry().subscribe(node.authorization()::onRegistryChanged);
    // The policies are loaded before any call is served, because they override the local settings.
    hooks.onStart(
        Phase.JOINED,
        "load the cluster-wide policies",
        () -> node.controller().catchUp(node.settings().policies().warnAfter()));
    hooks.readiness("policies", node.controller()::notReadyReason);
    hooks.warnings("policies", node.controller()::warnings);
    hooks.warnings("node", node.vitals()::warnings);
    hooks.warnings("node", node::deploymentWarnings);
    hooks.warnings("cluster", node.membership()::warnings);
    hooks.metric(MetricSource.VITALS, node.vitals()::snapshot);
    node.tls().ifPresent(tls -> watch(tls.credentials(), node, hooks));
  }

  private static void watch(ReloadingCredentials credentials, NodeParts node, FeatureHooks hooks) {
    hooks.warnings("cluster-tls", credentials::warnings);
    hooks.warnings("cluster-tls", node.transport()::warnings);
    hooks.warnings("cluster-tls", node.authorization()::warnings);
    hooks.metric(
        MetricSource.CLUSTER_CERTIFICATE,
        () ->
            Optional.of(
                new CertificateSnapshot(
                    credentials.current().expiry().orElseThrow(),
                    credentials.reloads(),
                    credentials.isStale())));
  }
}
