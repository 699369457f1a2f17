package io.actormesh.runtime.telemetry;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.memory.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The registry of all metrics of a node. It provides the counter objects that the request path
 * updates, and snapshots of them for the admin API and the Prometheus exporter. Callers should
 * cache the counter objects instead of looking them up for every call. Thread-safe.
 *
 * <p>The node must call {@link #tick} about once per second to keep the recent rates and latencies
 * up to date, and {@link #sweep} every few seconds to evict unused counters.
 */
public final class CallMetrics implements Metered {

  /** The endpoint label of calls that failed before an endpoint was selected. */
  public static final String NO_ENDPOINT = "none";

  /**
   * The label value that is used once the maximum number of edges, instances, links or routes is
   * reached.
   */
  public static final String OTHER = "other";

  private static final int MAX_ROUTES = 500;

  private final Ticker ticker;
  private final LimitHolders limitHolders;
  private final TelemetrySettings settings;
  private final BoundedCounters<EdgeId, EdgeStats> edges;
  private final BoundedCounters<EdgeId, EdgeStats> overflowEdges;
  private final BoundedCounters<InstanceId, HostStats> instances;
  private final BoundedCounters<String, LinkStats> links;
  private final BoundedCounters<String, IngressStats> routes;
  private final EdgeStats otherEdge;
  private final HostStats otherInstance;
  private final LinkTraffic traffic = new LinkTraffic();
  private final LinkStats otherLink = new LinkStats(OTHER);
  private final IngressStats otherRoute = new IngressStats(OTHER);
  private final Map<String, OutputStats> outputs = new ConcurrentHashMap<>();
  private final LongAdder edgeOverflows = new LongAdder();
  private final ReasonCounters hostRejections = new ReasonCounters();
  private final AccessStats access;
  private final ReasonCounters ingressRejections = new ReasonCounters();
  private final ReasonCounters ingressAborts = new ReasonCounters();
  private final IdempotencyStats idempotency = new IdempotencyStats();
  private final ReasonCounters ingressLimited = new ReasonCounters();
  private final FailedCalls failedCalls;
  private final CallHistory history = new CallHistory();
  private final List<Metered> components = new CopyOnWriteArrayList<>();
  private final CertificateExpiries certificates = new CertificateExpiries();
  private final MetricSources sources = new MetricSources();

  /** Creates a registry in which all counters are zero. */
  public CallMetrics(Ticker ticker, TelemetrySettings settings) {
    this.ticker = ticker;
    this.limitHolders = new LimitHolders(ticker);
    this.failedCalls = new FailedCalls(ticker);
    this.settings = settings;
    int limit = settings.maxEdges();
    edges = new BoundedCounters<>(limit, id -> new EdgeStats(id, ticker));
    overflowEdges = new BoundedCounters<>(Math.max(16, limit / 4), id -> new EdgeStats(id, ticker));
    instances = new BoundedCounters<>(limit, id -> new HostStats(id, ticker));
    access = new AccessStats(limit);
    links = new BoundedCounters<>(limit, LinkStats::new);
    routes = new BoundedCounters<>(MAX_ROUTES, IngressStats::new);
    otherEdge = new EdgeStats(new EdgeId(OTHER, OTHER, OTHER, OTHER), ticker);
    otherInstance = new HostStats(new InstanceId(OTHER, 0), ticker);
  }

  /**
   * Returns the counters for calls from a caller to an operation on an endpoint. Look them up once
   * per endpoint and operation, not once per call.
   *
   * <p>Once {@code maxEdges} edges exist, new edges are counted in overflow edges, whose endpoint
   * label is {@link #OTHER}. Once {@code maxEdges / 4} overflow edges (at least 16) exist, further
   * edges share one edge whose labels are all {@link #OTHER}.
   */
  public EdgeStats edge(String caller, String service, String operation, String endpoint) {
    EdgeStats stats = edges.getOrCreate(new EdgeId(caller, service, operation, endpoint));
    if (stats != null) {
      return stats;
    }
    edgeOverflows.increment();
    return orDefault(
        overflowEdges.getOrCreate(new EdgeId(caller, service, operation, OTHER)), otherEdge);
  }

  public FailedCalls failedCalls() {
    return failedCalls;
  }

  /** Returns the counters of an instance that this node hosts. */
  public HostStats hosted(String service, int instance) {
    return orDefault(instances.getOrCreate(new InstanceId(service, instance)), otherInstance);
  }

  /**
   * Records that a call was rejected before an instance was selected. The service name is not
   * recorded, because it is untrusted input from the network.
   *
   * @param reason a value from a small fixed set, such as {@code UNKNOWN_SERVICE}
   */
  public void hostRejected(String reason) {
    hostRejections.count(reason);
  }

  /** Returns the counters of calls that were denied by access policies. */
  public AccessStats access() {
    return access;
  }

  /** Returns the registry of statistics that components compute on demand. */
  public MetricSources sources() {
    return sources;
  }

  /** Returns the byte and frame counters that are shared by all links. */
  public LinkTraffic traffic() {
    return traffic;
  }

  /** Returns the counters of the link to the given peer. */
  public LinkStats link(String peer) {
    return orDefault(links.getOrCreate(peer), otherLink);
  }

  /**
   * Returns the request counters of an ingress route.
   *
   * @param route the route template, which contains the names of the path parameters instead of
   *     their values
   */
  public IngressStats ingress(String route) {
    return orDefault(routes.getOrCreate(route), otherRoute);
  }

  /**
   * Records that the ingress rejected a request because of its credentials.
   *
   * @param reason a value from a small fixed set, such as {@code expired}
   */
  public void ingressRejected(String reason) {
    ingressRejections.count(reason);
  }

  /**
   * Records that a request was rejected because it exceeded an ingress limit.
   *
   * @param code the failure code, such as {@code MESH-INGRESS-LIMIT}
   */
  public void ingressLimited(String code) {
    ingressLimited.count(code);
  }

  /** Returns the number of requests that were rejected by an ingress limit, by failure code. */
  public Map<String, Long> ingressLimited() {
    return ingressLimited.sums();
  }

  /** Returns the total number of requests that the ingress has received. */
  public long ingressRequests() {
    return routes.all().stream().mapToLong(IngressStats::received).sum() + otherRoute.received();
  }

  /**
   * Records that the ingress aborted a connection, for example because the client violated the
   * protocol.
   *
   * @param reason a value from a small fixed set, such as {@code flood}
   */
  public void ingressConnectionAborted(String reason) {
    ingressAborts.count(reason);
  }

  public IdempotencyStats idempotency() {
    return idempotency;
  }

  /**
   * Returns the counters of an output that exports records from this node, such as {@code spans}.
   */
  public OutputStats output(String name) {
    return outputs.computeIfAbsent(name, OutputStats::new);
  }

  /** Returns a snapshot of every edge. */
  public List<EdgeSnapshot> edges() {
    return allEdges().stream().map(EdgeStats::snapshot).toList();
  }

  /** Returns a snapshot of every instance that this node hosts. */
  public List<HostSnapshot> instances() {
    Map<InstanceId, InstanceLoad> loads = currentLoads();
    return allInstances().stream().map(host -> host.snapshot(loads.get(host.id()))).toList();
  }

  /** Returns the number of calls that were rejected before an instance was selected, by reason. */
  public Map<String, Long> hostRejections() {
    return hostRejections.sums();
  }

  /** Returns a snapshot of every link to another node. */
  public List<LinkSnapshot> links() {
    List<LinkStats> all = new ArrayList<>(links.all());
    addIf(links.size() >= settings.maxEdges(), otherLink, all);
    return all.stream().map(LinkStats::snapshot).toList();
  }

  /**
   * Returns the number of {@link #edge} lookups that fell back to {@link #OTHER} because the
   * maximum number of edges was reached.
   */
  public long edgeOverflows() {
    return edgeOverflows.sum();
  }

  /**
   * Advances the sliding windows of the recent rates and latencies. Call this method about once per
   * second, from any thread.
   */
  public void tick() {
    allEdges().forEach(EdgeStats::tick);
    allInstances().forEach(HostStats::tick);
    history.tick(allEdges());
  }

  /** Returns the outgoing calls of the last five minutes. */
  public CallHistory history() {
    return history;
  }

  /**
   * Evicts the counters of endpoints, instances and links that were removed at least one retention
   * period ago. The retention period of an edge does not start until the edge is idle.
   *
   * @param endpointExists tests whether the endpoint of an edge still exists; not called for {@link
   *     #NO_ENDPOINT}
   */
  public void sweep(Predicate<EdgeId> endpointExists) {
    long now = ticker.nowNanos();
    edges
        .sweep(
            now,
            settings.retention(),
            (id, edge) ->
                id.endpoint().equals(NO_ENDPOINT) || endpointExists.test(id) || !edge.isIdle())
        .forEach(edge -> edge.retire(() -> lookUpEdge(edge.id())));
    Map<InstanceId, InstanceLoad> hosted = currentLoads();
    instances.sweep(now, settings.retention(), (id, host) -> hosted.containsKey(id));
    links.sweep(now, settings.retention(), (peer, link) -> link.isActive());
  }

  private EdgeStats lookUpEdge(EdgeId id) {
    return edge(id.caller(), id.service(), id.operation(), id.endpoint());
  }

  private Map<InstanceId, InstanceLoad> currentLoads() {
    return sources.read(MetricSource.INSTANCE_LOADS).stream()
        .collect(Collectors.toMap(InstanceLoad::id, load -> load, (first, other) -> other));
  }

  private List<EdgeStats> allEdges() {
    List<EdgeStats> all = new ArrayList<>(edges.all());
    all.addAll(overflowEdges.all());
    addIf(edgeOverflows.sum() > 0, otherEdge, all);
    return all;
  }

  private List<HostStats> allInstances() {
    List<HostStats> all = new ArrayList<>(instances.all());
    addIf(instances.size() >= settings.maxEdges(), otherInstance, all);
    return all;
  }

  private static <T> void addIf(boolean condition, T other, List<T> all) {
    if (condition) {
      all.add(other);
    }
  }

  private static <T> T orDefault(@Nullable T found, T other) {
    return found == null ? requireNonNull(other) : found;
  }

  /** Registers a memory budget of the node. */
  public void addMemoryBudget(Supplier<MemoryUsage> source) {
    add(out -> writeMetrics(source.get(), out));
  }

  public LimitHolders limitHolders() {
    return limitHolders;
  }

  public CertificateExpiries certificates() {
    return certificates;
  }

  /** Registers a component that declares its own metrics. */
  public void add(Metered component) {
    components.add(component);
  }

  @Override
  public void writeMetrics(MetricWriter out) {
    List<EdgeSnapshot> allEdges = edges();
    allEdges.forEach(edge -> edge.writeMetrics(out));
    out.gauge(
        "mesh_edges",
        "Number of tracked edges (combinations of caller, service, operation and endpoint).",
        allEdges.size());
    out.counter(
        "mesh_edges_folded",
        "Number of times that an edge was not tracked because of `telemetry.max-edges`.",
        edgeOverflows);
    instances().forEach(instance -> instance.writeMetrics(out));
    out.counters(
        "mesh_host_refused",
        "Number of calls rejected before an instance was selected, by refusal reason.",
        "reason",
        hostRejections());
    links().forEach(link -> link.writeMetrics(out));
    sources.read(MetricSource.CALLERS).forEach(limits -> limits.writeMetrics(out));
    sources.read(MetricSource.SERVER_LIMITS).forEach(limits -> limits.writeMetrics(out));
    sources.read(MetricSource.QUOTAS).forEach(quota -> quota.writeMetrics(out));
    outputs.values().forEach(output -> output.writeMetrics(out));
    failedCalls.writeMetrics(out);
    traffic.writeMetrics(out);
    access.writeMetrics(out);
    limitHolders.writeMetrics(out);
    idempotency.writeMetrics(out);
    certificates.writeMetrics(out);
    writeIngressMetrics(out);
    components.forEach(component -> component.writeMetrics(out));
  }

  private void writeIngressMetrics(MetricWriter out) {
    List<IngressStats> all = new ArrayList<>(routes.all());
    addIf(routes.size() >= MAX_ROUTES, otherRoute, all);
    all.forEach(route -> route.writeMetrics(out));
    out.counters(
        "mesh_ingress_limited",
        "Number of requests rejected by an ingress limit. `code` is `MESH-INGRESS-LIMIT`,"
            + " `MESH-STREAM-LIMIT` or, for the byte rate, `MESH-RATE-LIMIT`.",
        "code",
        ingressLimited());
    out.counters(
        "mesh_ingress_rejections",
        "Number of requests rejected because of their credentials or their HTTP framing.",
        "reason",
        ingressRejections.sums());
    out.counters(
        "mesh_ingress_connections_cut",
        "Number of connections aborted by the ingress.",
        "reason",
        ingressAborts.sums());
  }

  private static void writeMetrics(MemoryUsage usage, MetricWriter node) {
    MetricWriter out = node.with("budget", usage.budget());
    out.gauge(
        "mesh_memory_budget_bytes",
        "Size of a memory budget: `request-bodies`, `ingress-buffers`, `hosted-calls` or `link-buffers`.",
        usage.limit());
    out.gauge("mesh_memory_budget_used_bytes", "Current usage of the memory budget.", usage.used());
    out.gauge(
        "mesh_memory_budget_peak_bytes",
        "Peak usage of the memory budget since startup.",
        usage.peak());
    out.counter(
        "mesh_memory_budget_exceeded",
        "Number of rejections and evictions caused by an exhausted memory budget.",
        usage.exceeded());
  }
}
