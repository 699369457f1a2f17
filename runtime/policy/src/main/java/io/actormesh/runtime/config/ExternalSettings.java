package io.actormesh.runtime.config;

import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.tls.ClientFiles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.discovery.Lookup;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of an external service, read from {@code actormesh.external.<service>} with {@code
 * actormesh.external.default} as the fallback.
 *
 * @param service the name under which the service is configured
 * @param discovery the name of the Pekko Discovery method that finds the service
 * @param query the parts of the query that is passed to the discovery method
 * @param port the port for addresses that the lookup returns without one
 * @param secure whether the service is called over HTTPS
 * @param tls the client certificate and trusted CAs for HTTPS
 * @param lookupInterval the interval between lookups
 * @param connectTimeout the timeout for establishing a connection
 * @param deadline the default deadline of a call
 * @param deadlineConfigured whether the application has set {@code deadline}
 * @param maxAttempts the maximum number of attempts per call
 * @param maxInFlight the maximum number of concurrent calls
 * @param autoMaxInFlight whether {@code maxInFlight} is derived from the value {@code auto}
 * @param maxReply the maximum size of a response body, in bytes
 * @param serverName the name for the {@code Host} header and for TLS, if it is configured
 * @param healthCheck the active health check: {@code none}, {@code tcp}, {@code grpc}, {@code
 *     grpc:<service>} or an HTTP path
 * @param http2 whether HTTP requests always use HTTP/2
 * @param endpoints the static list of instances, which replaces discovery unless it is empty
 * @hidden
 */
@ApiStatus.Internal
public record ExternalSettings(
    String service,
    String discovery,
    Query query,
    int port,
    boolean secure,
    ClientFiles tls,
    Duration lookupInterval,
    Duration connectTimeout,
    Duration deadline,
    boolean deadlineConfigured,
    int maxAttempts,
    int maxInFlight,
    boolean autoMaxInFlight,
    long maxReply,
    Optional<String> serverName,
    String healthCheck,
    boolean http2,
    List<Endpoint> endpoints) {

  /**
   * The configured parts of a lookup.
   *
   * @param name the name to look up, or empty for the name of the service
   * @hidden
   */
  public record Query(Optional<String> name, Optional<String> portName, String protocol) {}

  /**
   * An element of the static list of instances.
   *
   * @hidden
   */
  public record Endpoint(
      HostPort address, String zone, String version, int weight, Map<String, String> labels) {}

  /**
   * Returns the configured server name, or the service's host name if its addresses come from DNS A
   * or AAAA records. Otherwise returns empty, because the lookup result provides the host names.
   */
  public Optional<String> hostName() {
    if (serverName.isPresent() || !endpoints.isEmpty()) {
      return serverName;
    }
    return discovery.equals(DiscoveredNodes.DNS) && query.portName().isEmpty()
        ? Optional.of(query.name().orElse(service))
        : Optional.empty();
  }

  /** Returns the query for the discovery method. */
  public Lookup lookup() {
    Lookup byName = Lookup.create(query.name().orElse(service));
    return query
        .portName()
        .map(name -> byName.withPortName(name).withProtocol(query.protocol()))
        .orElse(byName);
  }

  /** Returns whether other settings differ at most in the elements of a static list. */
  public boolean differsOnlyInEndpoints(ExternalSettings other) {
    return endpoints.isEmpty() == other.endpoints.isEmpty()
        && withoutEndpoints(service).equals(other.withoutEndpoints(service));
  }

  /** Returns these settings for the given service, without the static list. */
  ExternalSettings withoutEndpoints(String name) {
    return new ExternalSettings(
        name,
        discovery,
        query,
        port,
        secure,
        tls,
        lookupInterval,
        connectTimeout,
        deadline,
        deadlineConfigured,
        maxAttempts,
        maxInFlight,
        autoMaxInFlight,
        maxReply,
        serverName,
        healthCheck,
        http2,
        List.of());
  }
}
