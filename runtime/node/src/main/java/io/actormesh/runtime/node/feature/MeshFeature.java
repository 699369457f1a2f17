package io.actormesh.runtime.node.feature;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.SeparateMeshCheck;
import io.actormesh.runtime.config.SettingsCheck;
import io.actormesh.runtime.controller.FormerPolicies;
import io.actormesh.runtime.controller.PolicyController;
import io.actormesh.runtime.health.NodeVitals;
import io.actormesh.runtime.http.TlsSettings;
import io.actormesh.runtime.link.NettyLinkTransport;
import io.actormesh.runtime.node.network.HostingAuthorization;
import io.actormesh.runtime.node.network.LinkDirectory;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.parts.ServicePublication;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import io.actormesh.runtime.tls.ReloadingCredentials;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The membership, the cluster-wide policies and the TLS between nodes. */
record MeshFeature(
    NodeSettings settings,
    Membership membership,
    EndpointDirectory endpoints,
    LinkDirectory links,
    HostingAuthorization authorization,
    PolicyController controller,
    FormerPolicies formerPolicies,
    NodeVitals vitals,
    List<String> deploymentWarnings,
    Optional<ClusterTls> tls,
    NettyLinkTransport transport)
    implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    NodeSettings settings = plan.settings();
    findings.addAll(SettingsCheck.checkDiscovery(settings, plan.application()));
    SeparateMeshCheck.check(settings, plan.application()).ifPresent(findings::add);
    findings.addAll(ServicePublication.check(settings, plan.exposed()));
    findings.addAll(TlsSettings.check(settings, InstantSource.system()));
    boolean hasRoutes =
        !plan.exposed().isEmpty()
            || plan.hasApplicationRoutes()
            || !settings.ingress().proxy().isEmpty();
    CertificateFindings.check(
        settings,
        plan.features(),
        plan.declaredNames(),
        hasRoutes,
        InstantSource.system(),
        findings);
  }

  @Override
  public void install(FeatureHooks hooks) {
    var unusedRoutes = membership.registry().subscribe(endpoints::accept);
    var unusedLinks = membership.registry().subscribe(links::onRegistryChanged);
    var unusedAuthorization = membership.registry().subscribe(authorization::onRegistryChanged);
    // The policies are loaded before any call is served, because they override the local settings.
    hooks.onStart(
        Phase.JOINED,
        "load the cluster-wide policies",
        () -> controller.catchUp(settings.policies().warnAfter()));
    hooks.readiness("policies", controller::notReadyReason);
    hooks.warnings("policies", controller::warnings);
    hooks.onStart(Phase.HOSTED, "look for the policies of a former name", formerPolicies::start);
    hooks.warnings("policies", formerPolicies::warnings);
    hooks.warnings("node", vitals::warnings);
    hooks.warnings("node", () -> deploymentWarnings);
    hooks.warnings("heap", vitals::heapWarnings);
    hooks.detailedWarnings(StuckHandlerWarning.CHECK, vitals.stuckHandlers()::warnings);
    hooks.livenessFailures = vitals::livenessFailures;
    hooks.warnings("cluster", membership::warnings);
    hooks.warnings("majority", () -> membership.missingMajority().stream().toList());
    hooks.metrics(this::writeMetrics);
    hooks.metrics(vitals::writeMetrics);
    tls.ifPresent(enabled -> watch(enabled.credentials(), hooks));
  }

  private void writeMetrics(MetricWriter out) {
    MembershipView view = membership.view();
    long reachable = view.members().stream().filter(member -> member.reachable()).count();
    out.gauge(
        "mesh_cluster_majority",
        "Whether this node is part of a majority of its mesh.",
        view.selfMember().isPresent() && !membership.lacksMajority());
    out.gauges(
        "mesh_cluster_members",
        "Number of `reachable` and `unreachable` members that this node knows, including itself.",
        "state",
        Map.of("reachable", reachable, "unreachable", view.members().size() - reachable));
    out.gauge(
        "mesh_cluster_duplicate",
        "Whether this node detects a second mesh with the same name.",
        membership.detectsDuplicateMesh());
  }

  private void watch(ReloadingCredentials credentials, FeatureHooks hooks) {
    hooks.detailedWarnings("cluster-tls", () -> NodeWarning.ofTls(credentials.problems()));
    hooks.warnings("cluster-tls", transport::warnings);
    hooks.warnings("cluster-tls", authorization::warnings);
    hooks.certificate("cluster and link", () -> credentials.current().expiry());
    hooks.certificate("cluster CA", () -> credentials.current().authorityExpiry());
    hooks.metrics(
        out -> {
          out.gauge(
              "mesh_cluster_certificate_expiry_seconds",
              "Unix time at which the certificate for cluster traffic and links expires.",
              credentials.current().expiry().orElseThrow().getEpochSecond());
          out.gauge(
              "mesh_cluster_certificate_stale",
              "Whether the certificate files have changed but could not be loaded.",
              credentials.isStale());
          out.counter(
              "mesh_cluster_certificate_reloads",
              "Number of reloads of the cluster certificate or the certificate authorities.",
              credentials.reloads());
        });
  }
}
