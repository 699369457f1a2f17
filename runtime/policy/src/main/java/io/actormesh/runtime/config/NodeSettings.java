package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import io.actormesh.membership.cluster.ClusterAddress;
import io.actormesh.membership.cluster.ClusterProfile;
import io.actormesh.membership.cluster.ClusterSettings;
import io.actormesh.membership.cluster.SplitBrain;
import io.actormesh.membership.cluster.TlsSetup;
import io.actormesh.membership.consul.ConsulSettings;
import io.actormesh.membership.formation.settings.DiscoverySettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.registry.RegistrySettings;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.CredentialSource;
import io.actormesh.runtime.tls.NodeIdentities;
import io.actormesh.runtime.tls.SecretSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The validated, immutable settings of a node, read from {@code actormesh { … }} and the {@code
 * MESH_*} environment variables. {@code docs/reference/configuration.md} describes every key.
 *
 * @param secured whether the node applies the protections of production, because the mesh extends
 *     beyond loopback or the profile is {@code prod}
 * @hidden
 */
@ApiStatus.Internal
public record NodeSettings(
    Profile profile,
    boolean secured,
    Duration warmUp,
    Node node,
    Cluster cluster,
    Link link,
    Ingress ingress,
    Admin admin,
    PolicyStorage policies,
    Drain drain,
    Telemetry telemetry,
    Tracing tracing,
    Tls tls,
    StateSettings state,
    ConsulSettings consul) {

  /**
   * The configuration profile, which selects the defaults and how strictly settings are validated.
   *
   * @hidden
   */
  public enum Profile {
    /** The development profile. It needs no configuration and runs a single node on loopback. */
    DEV,
    /** The production profile. It rejects settings that are only safe in {@link #DEV}. */
    PROD
  }

  /**
   * Reads and validates the settings.
   *
   * @param config the complete, resolved configuration, with {@code reference.conf} as its fallback
   * @param environment the environment variables. Variables that start with {@code MESH_} override
   *     the configuration, and an unknown {@code MESH_} variable is an error
   * @throws ConfigurationException if the configuration is invalid; it lists all errors
   */
  public static NodeSettings load(Config config, Map<String, String> environment) {
    Findings findings = new Findings();
    NodeSettings settings = load(config, environment, findings);
    findings.throwIfAny();
    return settings;
  }

  /**
   * Reads the settings and adds any errors to {@code findings} instead of throwing. The result must
   * not be used if an error was added.
   */
  public static NodeSettings load(
      Config config, Map<String, String> environment, Findings findings) {
    return LoadedSettings.load(config, environment, findings).settings();
  }

  /**
   * Returns whether the admin API accepts unauthenticated changes when no token is configured. This
   * is the case only if neither the port nor the mesh is reachable from other machines.
   */
  public boolean isAdminOpen() {
    return !secured && HostNames.isLoopback(admin.bindHost());
  }

  /**
   * Returns whether other nodes contact this node on a dedicated port during discovery, rather than
   * on the admin port.
   */
  public boolean hasContactPort() {
    boolean separatePort = cluster.contactPort() != 0 && cluster.contactPort() != admin.port();
    return cluster.usesLookup() && (admin.tls() || tls.enabled() || separatePort);
  }

  /** Returns the settings from which the cluster layer configures the actor system. */
  public ClusterSettings clusterSettings() {
    return new ClusterSettings(
        new ClusterAddress(node.host(), cluster.port(), node.bindHost(), cluster.bindPort()),
        node.version(),
        cluster.splitBrain(),
        cluster.heartbeatInterval(),
        cluster.heartbeatPause(),
        cluster.discovery().seedTimeout(),
        drain.timeout(),
        cluster.maxFrameBytes(),
        tls.enabled(),
        profile == Profile.PROD,
        cluster.profile());
  }

  /** Returns the configured node name, or {@code host:port} of the cluster port if none is set. */
  public String name(int boundClusterPort) {
    return node.name().orElseGet(() -> new HostPort(node.host(), boundClusterPort).toString());
  }

  /**
   * Returns the name of the node's data directories: the node name if set, otherwise its address.
   */
  public String directoryName() {
    return directoryName(node, cluster);
  }

  static String directoryName(Node node, Cluster cluster) {
    return asFileName(node.name().orElseGet(() -> node.host() + "-" + cluster.port()));
  }

  /**
   * Returns the address-based name of the data directories, which applies if no node name is set.
   */
  public String addressDirectoryName() {
    return asFileName(node.host() + "-" + cluster.port());
  }

  /** Replaces the characters that are not safe in a file name. */
  public static String asFileName(String name) {
    return name.replaceAll("[^A-Za-z0-9._-]", "_");
  }

  /**
   * The identity of this node.
   *
   * @param name the configured name; see {@link NodeSettings#name(int)} for the default
   * @param host the host that other nodes connect to
   * @param bindHost the address that the cluster and link ports are bound to
   * @param zone the zone in which the node runs; empty if not set
   * @param version the application version; {@code 0.0.0} if not set
   * @param labels additional labels that routing rules can match
   * @param services the application's services that this node hosts
   * @param hosted the weight and labels of this node's instances, by service name
   * @param faults whether fault injection is enabled for this node's calls
   * @hidden
   */
  public record Node(
      Optional<String> name,
      String host,
      String bindHost,
      String zone,
      String version,
      Map<String, String> labels,
      Services services,
      Map<String, Hosted> hosted,
      boolean faults) {

    public Node {
      labels = Map.copyOf(labels);
      hosted = Map.copyOf(hosted);
    }

    /** Returns the weight and labels configured for this node's instances of a service. */
    public Hosted hosted(String service) {
      return hosted.getOrDefault(service, Hosted.EMPTY);
    }
  }

  /**
   * The weight and labels of a node's instances of one service.
   *
   * @param weight the instances' relative share of the traffic; if empty, the weight set in code
   *     applies, which defaults to 1
   * @param labels the instances' labels, which override the node's labels
   * @hidden
   */
  public record Hosted(OptionalInt weight, Map<String, String> labels) {

    static final Hosted EMPTY = new Hosted(OptionalInt.empty(), Map.of());

    public Hosted {
      labels = Map.copyOf(labels);
    }
  }

  /**
   * The selection of the application's services that a node hosts.
   *
   * @param all whether the node hosts all services
   * @param names the hosted services if {@code all} is false; empty for an ingress-only node
   * @hidden
   */
  public record Services(boolean all, Set<String> names) {

    public Services {
      names = Set.copyOf(names);
    }

    /** Returns whether the node hosts the service. */
    public boolean includes(String service) {
      return all || names.contains(service);
    }
  }

  /**
   * The settings of the control plane: cluster membership and discovery.
   *
   * @param name the cluster name; nodes with different cluster names do not join each other
   * @param port the port that other nodes connect to, or 0 for an ephemeral port
   * @param bindPort the local port to bind
   * @param heartbeatPause how long a member may miss heartbeats before it is marked unreachable
   * @param maxTimeWithoutArbiter how long stateful work may outlast the last renewal in the
   *     arbiter, or empty for no limit
   * @hidden
   */
  public record Cluster(
      String name,
      int port,
      int bindPort,
      ClusterProfile profile,
      SplitBrain splitBrain,
      Duration heartbeatInterval,
      Duration heartbeatPause,
      long maxFrameBytes,
      RegistrySettings registry,
      DiscoverySettings discovery,
      boolean hasArbiter,
      Optional<Duration> maxTimeWithoutArbiter) {

    /** Returns the seed nodes to join. If there are none, the discovery method finds the nodes. */
    public List<HostPort> seeds() {
      return discovery.seeds();
    }

    /**
     * Returns the port at which other nodes contact this node during discovery. If it is 0, the
     * admin port is used, or an ephemeral port if the admin port uses HTTPS. See {@link
     * NodeSettings#hasContactPort}.
     */
    public int contactPort() {
      return discovery.query().contactPort();
    }

    /**
     * Returns whether nodes are found by a dynamic lookup, such as DNS, rather than a seed list.
     */
    public boolean usesLookup() {
      return discovery.usesLookup();
    }
  }

  /**
   * The settings of the data plane: the links that carry calls between nodes.
   *
   * @param port the port that other nodes connect to, or 0 for an ephemeral port
   * @param bindPort the local port to bind
   * @param connections the number of connections to each peer
   * @param loops the number of event loops, or 0 for one per CPU core
   * @param connectTimeout the timeout for connecting, including the handshake
   * @param silentAfter how long a peer may be unresponsive before new calls avoid it
   * @param deadAfter how long a peer may be unresponsive before its in-flight calls fail, or empty
   *     if they wait for the cluster's failure detector
   * @param creditCalls the flow control limit on a peer's in-flight calls to this node
   * @param creditBytes the flow control limit on a peer's in-flight request bytes to this node
   * @param writeBufferLow the low-water mark, in bytes, at which a connection becomes writable
   *     again
   * @param writeBufferHigh the high-water mark, in bytes, at which a connection becomes unwritable
   * @param maxUnsentReplies the size of unsent replies, in bytes, at which further calls from the
   *     peer are no longer admitted
   * @param maxReassembly the maximum bytes per connection for reassembling chunked payloads
   * @param stream the limits for streams
   * @hidden
   */
  public record Link(
      int port,
      int bindPort,
      int connections,
      int loops,
      Duration connectTimeout,
      Duration silentAfter,
      Optional<Duration> deadAfter,
      int creditCalls,
      long creditBytes,
      int writeBufferLow,
      int writeBufferHigh,
      long maxUnsentReplies,
      long maxReassembly,
      LinkStream stream) {}

  /**
   * The limits for streams between nodes.
   *
   * @param windowElements the maximum number of elements per stream that are in flight or buffered
   * @param windowBytes the maximum total size of these elements, in bytes
   * @param subscribeTimeout how long a stream may wait for a subscriber before it is canceled
   * @param maxOpen the maximum number of concurrent streams per connection and direction, or 0 for
   *     {@code auto}
   * @hidden
   */
  public record LinkStream(
      int windowElements, int windowBytes, Duration subscribeTimeout, int maxOpen) {}

  /**
   * The settings of the HTTP ingress.
   *
   * @param port the port, 0 for an ephemeral port, or empty to disable the ingress
   * @param bindHost the address to bind
   * @param maxBody the maximum size of a request body, in bytes
   * @param headTimeout the timeout for receiving the first request line and headers on a new
   *     connection
   * @param bodyTimeout the longest pause in a request body
   * @param maxDeadline the maximum deadline that a client may request
   * @param acceptPriority whether clients may choose the priority of their calls
   * @param baggage the lowercase names of the request headers that are propagated with calls
   * @param http2 whether HTTP/2 is enabled in addition to HTTP/1.1
   * @param maxInFlight the maximum number of concurrent requests, or 0 for {@code auto}; further
   *     requests get status 503
   * @param maxConnections the maximum number of open connections; at the limit, the longest-idle
   *     connections are closed to admit new ones
   * @param minReadRate the minimum rate at which a client must read a response, in bytes per second
   * @param requestTimeout the configured request timeout; see {@link #requestTimeout(Duration)} for
   *     the default
   * @param idleTimeout how long a connection may be idle before it is closed
   * @param accessLog the access log settings
   * @param stream the settings of streaming operations
   * @param security the authentication settings, access rules and limits
   * @param api the settings of the OpenAPI document and the documentation page
   * @param tls the TLS settings, or empty for cleartext HTTP
   * @param http the options for interpreting requests and writing responses
   * @param proxy the routes to external services
   * @param certificates the further certificates, which clients select by SNI
   * @param redirectPort the cleartext port that redirects to HTTPS, if any
   * @hidden
   */
  public record Ingress(
      OptionalInt port,
      String bindHost,
      long maxBody,
      Duration headTimeout,
      Duration bodyTimeout,
      Duration maxDeadline,
      boolean acceptPriority,
      Set<String> baggage,
      boolean http2,
      int maxInFlight,
      int maxConnections,
      long minReadRate,
      Optional<Duration> requestTimeout,
      Duration idleTimeout,
      AccessLog accessLog,
      IngressStream stream,
      IngressSecurity security,
      IngressApi api,
      Optional<IngressTls> tls,
      HttpOptions http,
      List<ProxyRouteSettings> proxy,
      List<IngressTls> certificates,
      OptionalInt redirectPort) {

    private static final Duration REQUEST_TIMEOUT_MARGIN = Duration.ofSeconds(5);

    public Ingress {
      baggage = Set.copyOf(baggage);
      proxy = List.copyOf(proxy);
    }

    /**
     * Returns the configured request timeout, or by default the longest call deadline plus 5
     * seconds.
     */
    public Duration requestTimeout(Duration longestDeadline) {
      return requestTimeout.orElseGet(() -> longestDeadline.plus(REQUEST_TIMEOUT_MARGIN));
    }
  }

  /**
   * The settings of the ingress access log, which has one line per request.
   *
   * @param enabled whether the access log is enabled
   * @param sample the fraction of ordinary requests that are logged, from 0 to 1
   * @param failures whether requests with a status of 400 or higher are always logged
   * @param slowAfter the duration above which requests are always logged
   * @param queue the maximum number of queued lines; further lines are dropped and counted
   * @hidden
   */
  public record AccessLog(
      boolean enabled, double sample, boolean failures, Duration slowAfter, int queue) {}

  /**
   * The TLS settings of an HTTP port.
   *
   * @param certificate a PEM file with the server certificate, followed by any intermediate
   *     certificates
   * @param key a PEM file with the certificate's private key
   * @param reloadInterval how often the files are checked for changes
   * @param warnBefore how long before the certificate expires a warning is logged
   * @hidden
   */
  public record IngressTls(
      Path certificate, Path key, Duration reloadInterval, Duration warnBefore) {}

  /**
   * The settings of streaming operations at the ingress.
   *
   * @param maxOpen the maximum number of concurrent streams, or 0 for {@code auto}; further
   *     requests get status 503
   * @param heartbeat how long a stream may be idle before a heartbeat is sent
   * @param retry the reconnection delay that is sent to clients of server-sent events
   * @param maxElement the maximum size of an element that a client sends, in bytes
   * @param writeTimeout how long a client may stop reading pending data before its stream is
   *     closed, or zero for {@code auto}
   * @param pingInterval how long a WebSocket may be idle before a ping is sent
   * @hidden
   */
  public record IngressStream(
      int maxOpen,
      Duration heartbeat,
      Duration retry,
      int maxElement,
      Duration writeTimeout,
      Duration pingInterval) {}

  /**
   * The settings of the OpenAPI document and the documentation page.
   *
   * @param enabled whether {@code /openapi.json} is served
   * @param title the title of the API; if empty, the cluster name is used
   * @param server the base URL of the API, as an absolute path or a URL
   * @param docs whether {@code /docs} is served; if empty, it is served only in {@link Profile#DEV}
   * @hidden
   */
  public record IngressApi(
      boolean enabled, Optional<String> title, String server, Optional<Boolean> docs) {}

  /**
   * The settings of the admin port, which serves health probes, metrics and the admin API.
   *
   * @param port the port, or 0 for an ephemeral port
   * @param bindHost the address to bind
   * @param token the token that is required for changes
   * @param tokenFile a file with additional tokens, one per line
   * @param readRequiresToken whether read access also requires a token
   * @param tapBodies whether taps may show the request and reply bodies of live calls
   * @param tls whether the port uses TLS
   * @param certificate the admin port's certificate, which defaults to that of the ingress
   * @hidden
   */
  public record Admin(
      int port,
      String bindHost,
      Optional<String> token,
      Optional<Path> tokenFile,
      boolean readRequiresToken,
      boolean tapBodies,
      boolean tls,
      Optional<IngressTls> certificate) {}

  /**
   * The settings for policies that are changed at runtime.
   *
   * @param directory the directory in which the node stores the policies and the member list, or
   *     empty if it stores no member list
   * @param warnAfter how long a joining node waits for the policies before it logs a warning
   * @hidden
   */
  public record PolicyStorage(Mode mode, Optional<Path> directory, Duration warnAfter) {

    /**
     * The kinds of value of {@code policies.directory}.
     *
     * @hidden
     */
    public enum Mode {
      /** The node chooses the directory. */
      AUTO,
      /** A path, or an empty value for no directory. */
      EXPLICIT,
      /**
       * The node stores the policies neither in a directory nor, without an arbiter, in its
       * database.
       */
      NONE
    }
  }

  /**
   * The settings for draining a node before it leaves the cluster.
   *
   * @param quietPeriod how long the ingress responds with {@code Connection: close} before it stops
   *     listening
   * @param timeout how long in-flight calls may take to complete
   * @param streamTimeout how long open streams may continue; capped at {@code timeout}
   * @param gracePeriod the time that the platform allows between SIGTERM and SIGKILL; 30 seconds by
   *     default
   * @hidden
   */
  public record Drain(
      Duration quietPeriod, Duration timeout, Duration streamTimeout, Duration gracePeriod) {

    /** Creates settings with the default grace period of Kubernetes, 30 seconds. */
    public Drain(Duration quietPeriod, Duration timeout, Duration streamTimeout) {
      this(quietPeriod, timeout, streamTimeout, Duration.ofSeconds(30));
    }
  }

  /**
   * The settings for call metrics.
   *
   * @param maxEdges the maximum number of combinations of caller, operation and endpoint that are
   *     tracked separately
   * @hidden
   */
  public record Telemetry(int maxEdges) {}

  /**
   * The settings for exporting spans through OpenTelemetry.
   *
   * @param enabled whether tracing is enabled
   * @param endpoint the collector's OTLP/HTTP URL
   * @param headers the headers that are sent with each export request
   * @param sampleRatio the fraction of traces started on this node that are sampled, from 0 to 1
   * @param serviceName the {@code service.name} attribute; if empty, the cluster name is used
   * @param resource additional resource attributes of the node
   * @param queue the maximum number of queued spans; further spans are dropped and counted
   * @param batch the maximum number of spans per export request
   * @param interval the maximum time that a span waits for its batch to fill
   * @param exportTimeout the timeout of an export request
   * @param honorClientSampling whether the sampled flag in a client's {@code traceparent} header
   *     determines if the trace is recorded
   * @hidden
   */
  public record Tracing(
      boolean enabled,
      String endpoint,
      Map<String, String> headers,
      double sampleRatio,
      Optional<String> serviceName,
      Map<String, String> resource,
      int queue,
      int batch,
      Duration interval,
      Duration exportTimeout,
      boolean honorClientSampling) {

    public Tracing {
      headers = Map.copyOf(headers);
      resource = Map.copyOf(resource);
    }
  }

  /**
   * The mutual TLS settings of the cluster and link ports.
   *
   * @param secrets the mesh's secrets, if the credentials are derived from them
   * @param certificates whether the credentials come from files; if not, the paths are empty
   * @param key a PEM file with the node's private key
   * @param certificate a PEM file with the node's certificate chain
   * @param authorities a PEM file with the CA certificates that are trusted to sign peer
   *     certificates
   * @param reloadInterval how often the files are checked for changes
   * @param warnBefore how long before the certificate expires a warning is logged
   * @param identities the permissions of each node certificate
   * @hidden
   */
  public record Tls(
      Optional<SecretSource> secrets,
      boolean certificates,
      Optional<Path> key,
      Optional<Path> certificate,
      Optional<Path> authorities,
      Duration reloadInterval,
      Duration warnBefore,
      NodeIdentities identities) {

    /** Returns whether the nodes use mutual TLS. */
    public boolean enabled() {
      return certificates || secrets.isPresent();
    }

    /** Returns the settings for the actor system, or empty if TLS is disabled. */
    public Optional<TlsSetup> setup() {
      Optional<? extends CredentialSource> source =
          certificates
              ? Optional.of(
                  CredentialFiles.ofNode(
                      certificate.orElseThrow(), key.orElseThrow(), authorities.orElseThrow()))
              : secrets;
      return source.map(from -> new TlsSetup(from, reloadInterval, warnBefore, identities));
    }
  }
}
