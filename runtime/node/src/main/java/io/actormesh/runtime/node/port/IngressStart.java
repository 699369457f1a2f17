package io.actormesh.runtime.node.port;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.cluster.ClusterIngress;
import io.actormesh.runtime.ingress.cluster.Exports;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.proxy.ProxyExtension;
import io.actormesh.runtime.ingress.request.AdminTokens;
import io.actormesh.runtime.ingress.request.CallGateway;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.server.Ingress;
import io.actormesh.runtime.node.HttpAuthenticator;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.parts.IngressPort;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.plan.DeclaredHandlers;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.RemoteClusterPlan;
import io.actormesh.runtime.node.process.OptionalModule;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.remote.ExportState;
import io.actormesh.runtime.stream.HttpThreads;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/** Starts the HTTP ingress of a node. */
public final class IngressStart {

  private IngressStart() {}

  public static CompletionStage<IngressPort> open(NodeParts node) {
    NodePlan plan = node.plan();
    HttpAuthenticator authenticator = plan.http().authenticator();
    ServiceClients clients = node.nodeClients().forService(node.name()).asService();
    IngressWiring wiring =
        new IngressWiring(
            node.loops(),
            node.name(),
            CallGateway.of(node.clients(), () -> isReady(node)),
            IngressObserver.into(node.metrics()),
            node.timers(),
            InstantSource.system(),
            node.random(),
            new PropagatedHeaders(plan.settings(), plan.policies()),
            service -> plan.policies().of(service).current().traffic().session(),
            adminTokens(plan.settings(), HttpThreads.ADMIN.executor(node.system())),
            node.telemetry().requests(node.timers()),
            authenticator == null ? null : headers -> authenticator.authenticate(headers, clients),
            plan.http().errors(),
            plan.http().declarations());
    Optional<ClusterIngress> clusters = clusterIngress(node);
    DeclaredHandlers handlers = plan.http().handlers();

    return Ingress.start(
            node.system(),
            settings(plan),
            plan.exposed(),
            NodeRouteContext.createRoutes(node),
            handlers == null
                ? List.of()
                : handlers.bind(node.clientsOf(MeshCaller.ingress(node.name()))),
            extensions(node, plan, clusters),
            wiring)
        .thenApply(
            ingress -> {
              ingress.memoryBudgets().forEach(node.metrics()::addMemoryBudget);
              return new OpenIngress(node, ingress, clusters);
            });
  }

  private static List<IngressExtension> extensions(
      NodeParts node, NodePlan plan, Optional<ClusterIngress> clusters) {
    List<IngressExtension> extensions = new ArrayList<>(clusters.stream().toList());
    extensions.add(new ProxyExtension(plan.settings().ingress().proxy(), node.externals()::calls));
    return extensions;
  }

  /** Returns whether the conditions of the readiness probe hold. */
  private static boolean isReady(NodeParts node) {
    return node.state().isReady()
        && node.controller().notReadyReason().isEmpty()
        && node.health().notReadyReason().isEmpty()
        && node.durable().persistence.health().notReadyReason().isEmpty();
  }

  public static IngressSettings settings(NodePlan plan) {
    return IngressSettings.of(plan.settings(), longestDeadline(plan));
  }

  private static AdminTokens adminTokens(NodeSettings settings, Executor executor) {
    if (!OptionalModule.ADMIN.isPresent()) {
      return AdminTokens.NONE;
    }
    // A new instance remembers no tokens, which would be stale because nothing refreshes it.
    return (header, write) ->
        CompletableFuture.supplyAsync(
            () ->
                write
                    ? AdminStart.access(settings).hasWriteToken(header)
                    : AdminStart.access(settings).hasReadToken(header),
            executor);
  }

  /**
   * Returns the longest deadline of all exposed operations. HTTP timeouts must not be shorter than
   * this deadline.
   */
  private static Duration longestDeadline(NodePlan plan) {
    return plan.exposed().stream()
        .map(ExposedService::contract)
        .flatMap(contract -> deadlines(contract, plan.policies()))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ofSeconds(1));
  }

  private static Stream<Duration> deadlines(
      ServiceContract<?> contract, ConfiguredPolicies policies) {
    ServicePolicy policy = policies.of(contract.name()).current();
    return contract.operations().stream()
        .map(operation -> policy.operation(operation.name()).deadline());
  }

  private record OpenIngress(NodeParts node, Ingress ingress, Optional<ClusterIngress> clusters)
      implements IngressPort {

    @Override
    public int port() {
      return ingress.port();
    }

    @Override
    public List<NodeWarning> warnings() {
      List<NodeWarning> warnings = new ArrayList<>(ingress.warnings());
      clusters.ifPresent(remote -> warnings.addAll(remote.warnings()));
      return warnings;
    }

    @Override
    public List<HardLimitUsage> hardLimitUsage() {
      return ingress.limitUsage();
    }

    @Override
    public Map<String, Supplier<Optional<Instant>>> authorityExpiries() {
      return clusters.map(ClusterIngress::authorityExpiries).orElse(Map.of());
    }

    @Override
    public void reload(NodePlan next) {
      ingress.reload(
          IngressSettings.of(next.settings(), longestDeadline(node.plan())),
          extensions(node, next, clusters));
    }

    @Override
    public Map<String, String> explain(String method, String url, Map<String, String> headers) {
      return ingress.explain(method, url, headers);
    }

    @Override
    public CompletionStage<Done> drain() {
      return ingress.drain();
    }

    @Override
    public CompletionStage<Done> terminate(Duration hardDeadline) {
      return ingress.terminate(hardDeadline);
    }
  }

  /** Returns the extension that serves other clusters, or empty if none may call this cluster. */
  private static Optional<ClusterIngress> clusterIngress(NodeParts node) {
    RemoteClusterPlan remote = node.plan().remoteClusters();
    if (remote.callers().isEmpty()) {
      return Optional.empty();
    }
    Exports exports =
        new Exports(
            remote.callers(),
            remote.exported(),
            service -> ExportState.of(node.endpoints().route(service)),
            node.plan().policies());
    return Optional.of(new ClusterIngress(exports, InstantSource.system(), node.timers()));
  }
}
