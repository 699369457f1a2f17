package io.actormesh.router;

import io.actormesh.router.NodeHealth.Contact;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a service as seen by a caller's router, together with its load and health. The
 * load and ejection state belong to the instance and are preserved when its {@link EndpointInfo}
 * changes. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Endpoint {

  private final EndpointId id;
  private final EndpointInfo info;
  private final NodeHealth health;
  private final EndpointLoad load;
  private final TrackRecord trackRecord;
  private final Ejection ejection;
  private final @Nullable Object link;
  // This Optional is allocated first so that it is adjacent to the endpoint in memory. Every
  // routing decision reads both objects.
  private final Optional<Endpoint> picked = Optional.of(this);

  // These fields are copied from EndpointInfo to avoid a cache miss in every routing decision.
  private final boolean ready;
  private final int weight;
  private final boolean remoteCluster;

  /** The sorted hashes of the operations' schemas, or null until a call needs them. */
  private volatile long @Nullable [] schemaHashes;

  /** Creates an endpoint with no calls in flight. */
  public Endpoint(EndpointId id, EndpointInfo info, NodeHealth health) {
    this(id, info, health, null, null);
  }

  /**
   * Creates an endpoint that is not in the registry and therefore has its own link.
   *
   * @param link the transport to the endpoint, which the router does not interpret
   */
  public Endpoint(EndpointId id, EndpointInfo info, NodeHealth health, Object link) {
    this(id, info, health, link, null);
  }

  private Endpoint(
      EndpointId id,
      EndpointInfo info,
      NodeHealth health,
      @Nullable Object link,
      @Nullable Endpoint previous) {
    this.link = link;
    this.id = id;
    this.info = info;
    this.health = health;
    this.load = previous == null ? new EndpointLoad() : previous.load;
    this.trackRecord = previous == null ? new TrackRecord() : previous.trackRecord;
    this.ejection = previous == null ? new Ejection() : previous.ejection;
    this.ready = info.state() == EndpointState.READY;
    this.weight = info.weight();
    this.remoteCluster = id.isRemoteCluster();
  }

  /**
   * Returns an endpoint that has the given registry information and shares this endpoint's load and
   * ejection state.
   */
  public Endpoint with(EndpointInfo newInfo) {
    return newInfo.equals(info) ? this : new Endpoint(id, newInfo, health, link, this);
  }

  public EndpointId id() {
    return id;
  }

  public EndpointInfo info() {
    return info;
  }

  /** Returns whether the endpoint has an operation whose schema has the given {@link KeyHash}. */
  public boolean hasSchema(long hash) {
    long[] hashes = schemaHashes;
    if (hashes == null) {
      hashes = info.schema().lines().mapToLong(KeyHash::of).sorted().toArray();
      schemaHashes = hashes;
    }
    return Arrays.binarySearch(hashes, hash) >= 0;
  }

  /** Returns whether the endpoint is an ingress of another cluster. */
  public boolean isRemoteCluster() {
    return remoteCluster;
  }

  public NodeHealth health() {
    return health;
  }

  /** Returns the endpoint's own link, or null if the endpoint is on a node of this cluster. */
  public @Nullable Object link() {
    return link;
  }

  public EndpointLoad load() {
    return load;
  }

  public TrackRecord trackRecord() {
    return trackRecord;
  }

  public Ejection ejection() {
    return ejection;
  }

  /**
   * Returns this endpoint wrapped in a cached {@link Optional}, so that pickers do not allocate.
   */
  public Optional<Endpoint> picked() {
    return picked;
  }

  /** Returns the weight relative to other endpoints. The default weight is 1. */
  public int weight() {
    return weight;
  }

  /** Returns the number of calls in flight from this node to the endpoint. */
  public int inFlight() {
    return load.inFlight();
  }

  /**
   * Returns whether the endpoint can receive new calls: it is ready, its node is reachable, and it
   * is not ejected.
   */
  public boolean selectable() {
    return usable() && !ejection.ejected();
  }

  /**
   * Returns whether the endpoint is ready and its node is reachable, regardless of outlier
   * ejection.
   */
  public boolean usable() {
    return ready && health.usable();
  }

  /**
   * Returns whether the endpoint is draining but still serving. Such an endpoint receives new calls
   * only if no other endpoint is available.
   */
  public boolean lastResort() {
    return info.state() == EndpointState.SERVING && health.usable();
  }

  /**
   * Returns whether the endpoint's node has recently sent no data or is slow to complete the
   * handshake. The node may be paused or may have crashed.
   */
  public boolean silent() {
    return ready && health.contact() == Contact.SILENT;
  }

  /**
   * Returns the reason why the endpoint receives no new calls, or an empty string if it is
   * selectable.
   */
  public String exclusion() {
    if (info.state() != EndpointState.READY) {
      return info.why().isEmpty() ? "draining" : info.why();
    }
    return health.usable() ? ejection.reason() : health.trouble();
  }

  /** Returns the display name, in the form {@code node/instance}. */
  public String label() {
    return info.label();
  }

  @Override
  public String toString() {
    return info.label();
  }

  /**
   * The registry's information about an endpoint.
   *
   * @param label the name used in output and metrics, in the form {@code node/instance}
   * @param state whether the endpoint accepts new calls
   * @param why the reason why the endpoint does not accept new calls, or an empty string
   * @param local whether the endpoint is on this node
   * @param zone the node's zone, or an empty string
   * @param version the node's version, or an empty string
   * @param labels the node's labels, overridden by the instance's labels
   * @param weight the weight relative to other endpoints; the default is 1
   * @param schema the schemas of the service's operations on the endpoint's node, one per line
   * @param codecs the codecs that the node reads in addition to the standard ones
   * @hidden
   */
  public record EndpointInfo(
      String label,
      EndpointState state,
      String why,
      boolean local,
      String zone,
      String version,
      Map<String, String> labels,
      int weight,
      String schema,
      Set<String> codecs) {

    public EndpointInfo {
      labels = Map.copyOf(labels);
    }

    /** Creates the information about an endpoint whose schema and codecs are unknown. */
    public EndpointInfo(
        String label,
        EndpointState state,
        String why,
        boolean local,
        String zone,
        String version,
        Map<String, String> labels,
        int weight) {
      this(label, state, why, local, zone, version, labels, weight, "", Set.of());
    }
  }
}
