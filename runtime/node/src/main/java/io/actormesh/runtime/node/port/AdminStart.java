package io.actormesh.runtime.node.port;

import io.actormesh.membership.cluster.ClusterHttpRoutes;
import io.actormesh.membership.formation.join.ContactRoute;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.admin.AdminAccess;
import io.actormesh.runtime.admin.AdminServer;
import io.actormesh.runtime.admin.DrainOrders;
import io.actormesh.runtime.admin.FailureReports;
import io.actormesh.runtime.admin.LocalFailures;
import io.actormesh.runtime.admin.NodeStats;
import io.actormesh.runtime.admin.PeerNode;
import io.actormesh.runtime.admin.ReadinessChecks;
import io.actormesh.runtime.admin.StatsCollector;
import io.actormesh.runtime.admin.TelemetryCollector;
import io.actormesh.runtime.admin.TrafficHistories;
import io.actormesh.runtime.admin.WeightOrders;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.controller.MeshMember;
import io.actormesh.runtime.events.admin.RoutedConsumerAdmin;
import io.actormesh.runtime.http.ServerTls;
import io.actormesh.runtime.node.parts.ConsulRegistrations;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.node.system.NodeSystem;
import io.actormesh.runtime.policy.EffectivePolicy;
import io.actormesh.runtime.stream.HttpThreads;
import io.actormesh.runtime.tap.LiveCallFeed;
import io.actormesh.runtime.tap.MeshTaps;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * The {@link AdminPort} implementation that starts the admin server and registers the node's
 * readiness checks.
 */
public final class AdminStart implements AdminPort {

  private static final Duration TOKEN_FILE_INTERVAL = Duration.ofSeconds(5);

  private final NodeParts node;
  private final FeatureHooks hooks;
  private final ConsulRegistrations registrations;
  private final BooleanSupplier drain;
  private final ReadinessChecks checks = new ReadinessChecks();
  private volatile @Nullable AdminServer server;

  /**
   * Creates an admin port that is not open yet.
   *
   * @param drain starts draining the node, and returns false if the node is already leaving
   */
  public AdminStart(
      NodeParts node,
      FeatureHooks hooks,
      ConsulRegistrations registrations,
      BooleanSupplier drain) {
    this.node = node;
    this.hooks = hooks;
    this.registrations = registrations;
    this.drain = drain;
  }

  @Override
  public CompletionStage<Done> open() {
    checks.add("node", this::notReadyReason);
    hooks.readiness.forEach(source -> checks.add(source.name(), source.value()::get));
    hooks.warnings.forEach(source -> checks.addWarningSource(source.name(), source.value()));
    checks.setLiveness(() -> hooks.livenessFailures.get());
    checks.addWarningSource("consul", () -> NodeWarning.ofAll(registrations.warnings()));
    Optional<ServerTls> tls = startTls();
    tls.filter(serverTls -> hasDedicatedCertificate())
        .ifPresent(
            serverTls -> {
              checks.addWarningSource("admin-port", serverTls::warnings);
              hooks.certificate("admin port", () -> Optional.of(serverTls.expiry()));
            });

    NodeConditions condition =
        new NodeConditions(
            node.metrics(),
            node.controller()::state,
            () -> hooks.databaseProblem.get(),
            () -> ConfiguredSettings.of(node.settings().cluster(), hostedPolicies()),
            NodeSystem.clock());

    StatsCollector peers =
        TelemetryCollector.start(
            node.system(),
            () ->
                NodeStats.of(node.name(), node.metrics(), checks.warnings())
                    .withCondition(condition.snapshot()),
            this::peers);
    NodeSettings.Admin settings = node.settings().admin();
    AdminServer.Sources sources =
        new AdminServer.Sources(
            node.name(),
            checks,
            node.metrics(),
            node.exporter(),
            new NodeMeshView(node),
            peers,
            watchAccess(),
            DrainOrders.start(node.system(), drain),
            WeightOrders.start(node.system(), node.hosting()::setWeight),
            node.membership()::declareLost,
            node::entities,
            new RoutedConsumerAdmin(node.system(), node.membership().registry()::snapshot),
            node.controller(),
            startTaps(),
            NodeHistory.start(
                node,
                startFailureReports(),
                new TrafficHistories(node.system(), node.metrics().history(), this::peers)),
            ClusterHttpRoutes.of(node.system())::apply);
    return AdminServer.start(
            node.system(),
            settings.bindHost(),
            settings.port(),
            tls.<Supplier<SSLEngine>>map(serverTls -> serverTls::newEngine)
                .or(this::enginesOfSecret),
            sources)
        .thenCompose(
            started -> {
              server =
                  hooks.started.add("admin port", StopPhase.DEFAULT, started, AdminServer::stop);
              return serveContactPoint(started);
            });
  }

  /** Returns the errors of the token file. */
  public static List<Finding> validate(NodeSettings.Admin admin) {
    return AdminAccess.check(admin.token(), admin.tokenFile());
  }

  private AdminAccess watchAccess() {
    AdminAccess access = access(node.settings());
    if (node.settings().admin().tokenFile().isPresent()) {
      checks.addWarningSource("admin-port", () -> NodeWarning.ofAll(access.warnings()));
      var unused =
          node.system()
              .scheduler()
              .scheduleWithFixedDelay(
                  Duration.ZERO,
                  TOKEN_FILE_INTERVAL,
                  access::refresh,
                  node.system().dispatchers().lookup(DispatcherSelector.blocking()));
    }
    return access;
  }

  /** Returns the access control for the admin port, as defined by the node settings. */
  static AdminAccess access(NodeSettings node) {
    NodeSettings.Admin admin = node.admin();
    return AdminAccess.of(
        admin.token(),
        admin.tokenFile(),
        node.tls().secrets(),
        node.isAdminOpen(),
        admin.readRequiresToken());
  }

  private Stream<EffectivePolicy> hostedPolicies() {
    return node.membership().registry().snapshot().entry(node.id()).stream()
        .flatMap(entry -> entry.services().keySet().stream())
        .sorted()
        .map(node.plan().policies()::effective);
  }

  private LiveCallFeed startTaps() {
    return MeshTaps.start(
        node.system(), node.name(), node.tap(), this::reachableNodes, HttpThreads.ADMIN.selector());
  }

  private Map<String, String> reachableNodes() {
    return node.members().stream()
        .filter(MeshMember::reachable)
        .collect(Collectors.toMap(MeshMember::address, MeshMember::name));
  }

  private FailureReports startFailureReports() {
    return FailureReports.start(
        node.system(),
        new LocalFailures(
            node.name(),
            node.metrics().failedCalls(),
            node.clients().recentFailures(),
            node.timers()),
        this::peers);
  }

  /** Returns the engines of an HTTPS port without a certificate file, which needs the secret. */
  private Optional<Supplier<SSLEngine>> enginesOfSecret() {
    return node.settings().admin().tls()
        ? Optional.of(ServerTls.enginesOf(node.tls().orElseThrow().credentials()))
        : Optional.empty();
  }

  private Optional<ServerTls> startTls() {
    NodeSettings.Admin settings = node.settings().admin();
    return settings
        .certificate()
        .filter(files -> settings.tls())
        .map(files -> ServerTls.start(node.system(), files, NodeSystem.clock()));
  }

  /**
   * Returns whether the admin port uses a different certificate than the ingress. Only then does
   * the admin port report certificate warnings, because they would otherwise duplicate those of the
   * ingress.
   */
  private boolean hasDedicatedCertificate() {
    NodeSettings.Ingress ingress = node.settings().ingress();
    return ingress.port().isEmpty() || !ingress.tls().equals(node.settings().admin().certificate());
  }

  /**
   * Serves the contact point if the node uses discovery. Other nodes query it to find a cluster to
   * join.
   */
  private CompletionStage<Done> serveContactPoint(AdminServer adminServer) {
    NodeSettings settings = node.settings();
    String host = settings.node().host();
    if (!settings.cluster().usesLookup()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    if (settings.hasContactPort()) {
      HostPort requested = new HostPort(host, settings.cluster().contactPort());
      return ContactPort.open(node.system(), settings.node().bindHost(), requested)
          .thenApply(this::announce);
    }
    HostPort contact = new HostPort(host, adminServer.port());
    adminServer.mount(
        ContactRoute.PATH,
        request -> CompletableFuture.completedStage(ContactRoute.respond(node.system(), request)));
    return CompletableFuture.completedStage(announce(contact));
  }

  private Done announce(HostPort contact) {
    registrations.announce(contact);
    return Done.getInstance();
  }

  @Override
  public CompletionStage<List<String>> notReadyReasons() {
    AdminServer open = server;
    return open == null
        ? CompletableFuture.completedFuture(List.of(node.state().describe()))
        : open.notReadyReasons();
  }

  @Override
  public void markStarted() {
    checks.markStarted();
  }

  @Override
  public int port() {
    AdminServer open = server;
    return open == null ? 0 : open.port();
  }

  private Optional<String> notReadyReason() {
    return node.state().isReady() ? Optional.empty() : Optional.of(node.state().describe());
  }

  private List<PeerNode> peers() {
    String self = node.id().address();
    return node.members().stream()
        .filter(member -> !member.address().equals(self))
        .map(member -> new PeerNode(member.name(), member.address(), member.reachable()))
        .toList();
  }
}
