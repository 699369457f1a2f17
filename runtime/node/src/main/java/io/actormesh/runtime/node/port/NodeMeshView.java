package io.actormesh.runtime.node.port;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.admin.EndpointView;
import io.actormesh.runtime.admin.MeshView;
import io.actormesh.runtime.admin.NodeView;
import io.actormesh.runtime.admin.ServiceSummary;
import io.actormesh.runtime.admin.ServiceView;
import io.actormesh.runtime.client.CallExplanation;
import io.actormesh.runtime.client.HedgeExclusion;
import io.actormesh.runtime.client.mirror.MirrorStats;
import io.actormesh.runtime.client.mirror.MirroredCall;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.port.StateExplanations.Explanation;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This node's view of the mesh, as served by the admin API. */
final class NodeMeshView implements MeshView {

  private final NodeParts node;

  NodeMeshView(NodeParts node) {
    this.node = node;
  }

  /**
   * Returns all cluster members and guests, including those that have no registry entry yet and
   * those that are down or leaving. This node is included even if it has not joined yet.
   */
  @Override
  public List<NodeView> nodes() {
    RegistrySnapshot registry = node.membership().registry().snapshot();
    StateExplanations explanations = stateExplanations();
    Member self = node.membership().view().selfMember().orElseGet(this::joiningSelf);
    return node.membership().peers().with(self).members().stream()
        .map(member -> view(member, registry.entry(member.id()), explanations))
        .toList();
  }

  @Override
  public List<ServiceSummary> services() {
    return Stream.concat(
            node.directory().names().stream(),
            node.endpoints().externalServices().stream()
                .filter(name -> !node.externals().isRemoved(name)))
        .distinct()
        .sorted()
        .map(this::summary)
        .toList();
  }

  @Override
  public Optional<ServiceView> service(String name) {
    // Check the registry rather than the endpoints, because a singleton service exists even while
    // it has no running instance.
    return isRegistered(name)
        ? Optional.of(
            new ServiceView(
                name,
                isInPanicMode(name),
                endpoints(name).stream()
                    .map(endpoint -> view(name, endpoint, stateExplanations()))
                    .toList()))
        : Optional.empty();
  }

  @Override
  public Map<String, String> schemas(String service) {
    Map<String, String> schemas = new HashMap<>();
    for (NodeEntry entry : node.membership().registry().snapshot().entries().values()) {
      ServiceEntry serviceEntry = entry.services().get(service);
      if (serviceEntry != null) {
        schemas.put(entry.node().name(), serviceEntry.schema());
      }
    }
    return schemas;
  }

  @Override
  public Instant now() {
    return node.toInstant(node.timers().nowNanos());
  }

  @Override
  public Instant applicationTime() {
    return node.nodeClients().clock().instant();
  }

  @Override
  public List<Map<String, Object>> mirrored(String service) {
    MirrorStats stats = node.clients().mirrors().get(service);
    return stats == null ? List.of() : stats.mismatches().stream().map(this::view).toList();
  }

  private Map<String, Object> view(MirroredCall call) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("secondsAgo", (node.timers().nowNanos() - call.atNanos()) / 1_000_000_000);
    fields.put("operation", call.operation());
    fields.put("endpoint", call.endpoint());
    fields.put("group", call.group());
    fields.put("copiedTo", call.copiedTo());
    fields.put("differences", call.differences());
    return fields;
  }

  @Override
  public Optional<Map<String, Object>> policy(String service) {
    boolean known =
        service.equals("default")
            || node.plan().policies().services().contains(service)
            || isRegistered(service);
    return known
        ? Optional.of(node.plan().policies().effective(service).toMap())
        : Optional.empty();
  }

  @Override
  public Optional<Map<String, Object>> explain(String service, Map<String, String> attributes) {
    if (service(service).isEmpty()) {
      return Optional.empty();
    }
    ExternalCalls external =
        node.endpoints().isExternal(service) ? node.externals().calls(service) : null;
    ServicePolicy policy =
        external == null ? node.plan().policies().of(service).current() : external.policy();
    HypotheticalCall call =
        new HypotheticalCall(
            node.timers().nowNanos(), attributes, node.groups(), policy.balance().key());
    String operation = call.operation();
    ServiceRoute route = node.endpoints().displayedRoute(service);
    OperationPolicy operationPolicy =
        external == null
            ? policy.operation(operation)
            : ExternalCalls.operationPolicy(
                policy, operation, UpstreamRequest.isIdempotent(operation));
    long retriesLeft =
        external == null ? node.clients().retriesLeft(service) : external.retriesLeft();
    CallExplanation explanation =
        CallExplanation.of(service, operation, route.explain(call), operationPolicy, retriesLeft);
    boolean unary = node.plan().policies().isUnary(service, operation);
    HedgeExclusion exclusion =
        external == null
            ? HedgeExclusion.of(call, operationPolicy, route, unary)
            : HedgeExclusion.EXTERNAL;
    long hedgesLeft = external == null ? node.clients().hedgesLeft(service) : 0;
    return Optional.of(
        node.clients()
            .hedging()
            .explain(explanation, operationPolicy, exclusion, hedgesLeft)
            .toMap());
  }

  private List<Endpoint> endpoints(String service) {
    // Looking up the route of an unknown service would create a permanent entry for that name.
    return isRegistered(service)
        ? node.endpoints().displayedRoute(service).endpoints().endpoints()
        : List.of();
  }

  @Override
  public boolean isExternal(String service) {
    return node.endpoints().isExternal(service);
  }

  private boolean isRegistered(String service) {
    return node.membership().registry().snapshot().services().contains(service)
        || node.endpoints().isExternal(service);
  }

  private ServiceSummary summary(String service) {
    List<Endpoint> all = endpoints(service);
    int nodes = (int) all.stream().map(endpoint -> endpoint.id().node()).distinct().count();
    int ready = (int) all.stream().filter(Endpoint::selectable).count();
    return new ServiceSummary(service, nodes, all.size(), ready, isInPanicMode(service));
  }

  private boolean isInPanicMode(String service) {
    return node.endpoints().displayedRoute(service).isInPanicMode(node.timers().nowNanos());
  }

  private String status(Member member) {
    // During a normal start, this node is joining rather than a guest.
    boolean guest =
        node.membership().view().member(member.id()).isEmpty()
            && (node.membership().lacksMajority() || !member.id().equals(node.id()));
    return guest ? "guest" : member.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns a placeholder for this node while it is not a member. */
  private Member joiningSelf() {
    String version = node.settings().node().version();
    Instant since = node.toInstant(node.timers().nowNanos());
    return new Member(node.id(), MemberStatus.JOINING, true, since, version, Set.of());
  }

  private StateExplanations stateExplanations() {
    return new StateExplanations(
        node.membership().peers(),
        node.membership().registry().snapshot(),
        node.links()::unusableSince,
        node::toInstant);
  }

  private NodeView view(Member member, Optional<NodeEntry> entry, StateExplanations explanations) {
    Optional<NodeDescriptor> descriptor = entry.map(NodeEntry::node);
    Explanation explanation = explanations.explain(member);
    return new NodeView(
        explanations.name(member.id()),
        member.id().address(),
        Long.toHexString(member.id().incarnation()),
        descriptor.map(NodeDescriptor::zone).orElse(""),
        descriptor.map(NodeDescriptor::version).orElse(member.version()),
        descriptor.map(NodeDescriptor::labels).orElse(Map.of()),
        entry.map(nodeEntry -> nodeEntry.state().name()).orElse("UNKNOWN"),
        status(member),
        explanation.reason(),
        explanation.since().toString(),
        member.reachable(),
        explanations.unreachableFor(member.id()),
        node.evidence().callersThatLostContact(member.id()).stream().sorted().toList(),
        member.id().equals(node.id()));
  }

  private static EndpointView view(
      String service, Endpoint endpoint, StateExplanations explanations) {
    String label = endpoint.label();
    Explanation explanation = explanations.explain(endpoint, service);
    return new EndpointView(
        label,
        label.contains("/") ? label.substring(0, label.lastIndexOf('/')) : label,
        endpoint.id().instance(),
        endpoint.info().zone(),
        endpoint.info().version(),
        endpoint.info().labels(),
        endpoint.info().state().name(),
        endpoint.info().weight(),
        endpoint.health().usable() ? "usable" : endpoint.health().trouble(),
        explanation.reason(),
        explanation.since().toString(),
        endpoint.inFlight());
  }

  @Override
  public boolean injectsFaults(String service) {
    return !node.plan().policies().present(service).policy().traffic().faults().isEmpty();
  }

  @Override
  public boolean probeLinks() {
    return node.links().openToAllHosts(node.id()).values().stream()
        .anyMatch(state -> state == LinkState.CONNECTING || isLost(state));
  }

  @Override
  public List<String> lostBy(NodeView other) {
    boolean down = isLost(node.links().openToAllHosts(node.id()).get(other.name()));
    return down && other.lostBy().isEmpty() ? List.of(node.name()) : other.lostBy();
  }

  private static boolean isLost(@Nullable LinkState state) {
    return state == LinkState.SILENT || state == LinkState.DOWN;
  }

  @Override
  public Optional<Map<String, String>> explainRequest(
      String method, String url, Map<String, String> headers) {
    return node.ports().ingress().map(ingress -> ingress.explain(method, url, headers));
  }
}
