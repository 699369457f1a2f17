package io.actormesh.runtime.external;

import com.typesafe.config.Config;
import io.actormesh.membership.formation.DiscoveredNodes;
import io.actormesh.membership.tls.ClientFiles;
import io.actormesh.runtime.memory.DefaultLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.discovery.Lookup;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of an external service, read from {@code actormesh.external.<service>} with {@code
 * actormesh.external.default} as the fallback.
 *
 * @param service the name under which the service is configured
 * @param discovery the name of the Pekko Discovery method that finds the service
 * @param lookup the query that is passed to the discovery method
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
    Lookup lookup,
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
    List<ExternalInstance> endpoints) {

  private static final String DEFAULT = "default";

  /** Returns the names of the services that have a section in {@code actormesh.external}. */
  public static Set<String> configured(Config external) {
    Set<String> names = new TreeSet<>(external.root().keySet());
    names.remove(DEFAULT);
    return names;
  }

  /**
   * Returns the configured server name, or the service's host name if its addresses come from DNS A
   * or AAAA records. Otherwise returns empty, because the lookup result provides the host names.
   */
  Optional<String> hostName() {
    if (serverName.isPresent() || !endpoints.isEmpty()) {
      return serverName;
    }
    return discovery.equals(DiscoveredNodes.DNS) && lookup.getPortName().isEmpty()
        ? Optional.of(lookup.serviceName())
        : Optional.empty();
  }

  /**
   * Returns the PEM file with the trusted CA certificates, or empty to use the JVM's trust store.
   */
  public Optional<Path> authority() {
    return tls.files().authorities();
  }

  /**
   * Reads the settings of a service. A service without a section uses the default settings.
   *
   * @param external the {@code actormesh.external} section
   */
  public static ExternalSettings of(Config external, String service) {
    Config config = external.getConfig(DEFAULT);
    if (!service.equals(DEFAULT) && external.root().containsKey(service)) {
      config = external.getObject('"' + service + '"').toConfig().withFallback(config);
    }
    boolean secure = config.getString("scheme").equals("https");
    int port = config.getInt("port");
    boolean autoMaxInFlight = config.getString("max-in-flight").equals("auto");
    return new ExternalSettings(
        service,
        discovery(config.getString("discovery")),
        lookup(config, service),
        port == 0 ? (secure ? 443 : 80) : port,
        secure,
        ClientFiles.from(config),
        config.getDuration("lookup-interval"),
        config.getDuration("connect-timeout"),
        config.getDuration("deadline"),
        !"reference.conf".equals(config.getValue("deadline").origin().resource()),
        config.getInt("max-attempts"),
        autoMaxInFlight ? DefaultLimits.JVM.externalCalls() : config.getInt("max-in-flight"),
        autoMaxInFlight,
        config.getBytes("max-reply"),
        nonEmpty(config, "server-name"),
        config.getString("health-check"),
        config.getBoolean("http2"),
        config.getConfigList("endpoints").stream().map(ExternalInstance::read).toList());
  }

  private static String discovery(String method) {
    return switch (method) {
      case "consul" -> DiscoveredNodes.CONSUL;
      case "dns" -> DiscoveredNodes.DNS;
      default -> method;
    };
  }

  private static Lookup lookup(Config config, String service) {
    Lookup byName = Lookup.create(nonEmpty(config, "name").orElse(service));
    return nonEmpty(config, "port-name")
        .map(port -> byName.withPortName(port).withProtocol(config.getString("protocol")))
        .orElse(byName);
  }

  private static Optional<String> nonEmpty(Config config, String key) {
    return Optional.of(config.getString(key)).filter(Predicate.not(String::isEmpty));
  }

  /** Returns whether other settings differ at most in the elements of a static list. */
  boolean differsOnlyInEndpoints(ExternalSettings other) {
    return endpoints.isEmpty() == other.endpoints.isEmpty()
        && withoutEndpoints().equals(other.withoutEndpoints());
  }

  private ExternalSettings withoutEndpoints() {
    return new ExternalSettings(
        service,
        discovery,
        lookup,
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
