package io.actormesh.membership.formation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the configuration of Pekko Management's cluster bootstrap. */
public final class DiscoveryConfig {

  private static final String BOOTSTRAP = "pekko.management.cluster.bootstrap.";
  private static final String DISCOVERY = BOOTSTRAP + "contact-point-discovery.";

  /** Pekko's initial backoff after a failed lookup. */
  private static final long MIN_INTERVAL_MILLIS = 1_000;

  private DiscoveryConfig() {}

  /**
   * Returns the bootstrap configuration, which must take precedence over the application's
   * configuration. The result is empty if the formation method does not use cluster bootstrap.
   */
  public static Config of(FormationMethod method, DiscoverySettings discovery) {
    return method instanceof DiscoveredNodes nodes
        ? of(nodes, discovery.lookupInterval())
            .withFallback(discoveryConfig(nodes.method(), discovery))
        : ConfigFactory.empty();
  }

  private static Config discoveryConfig(String method, DiscoverySettings discovery) {
    DiscoverySettings.Query query = discovery.query();
    Map<String, Object> values = new LinkedHashMap<>();
    boolean dns = method.equals(DiscoveredNodes.DNS) || discovery.method().equals("dns");
    if (dns && !query.nameservers().isEmpty()) {
      values.put("pekko.io.dns.async-dns.nameservers", query.nameservers());
    }
    if (method.equals(DiscoveredNodes.KUBERNETES)) {
      String api = "pekko.discovery.kubernetes-api.";
      values.put(api + "pod-label-selector", query.podLabelSelector());
      // Nodes identify themselves by IP address, so discovery must return IP addresses rather than
      // DNS names.
      values.put(api + "use-raw-ip", true);
      query.namespace().ifPresent(namespace -> values.put(api + "pod-namespace", namespace));
    }
    return ConfigFactory.parseMap(values, "actormesh.discovery");
  }

  private static Config of(DiscoveredNodes nodes, Duration lookupInterval) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put(DISCOVERY + "discovery-method", nodes.method());
    values.put(DISCOVERY + "effective-name", nodes.name());
    values.put(DISCOVERY + "service-name", nodes.name());
    values.put(DISCOVERY + "port-name", nodes.portName().orElse(""));
    values.put(DISCOVERY + "protocol", nodes.protocol().orElse(""));
    values.put(DISCOVERY + "required-contact-point-nr", nodes.requiredNodes());
    values.put(DISCOVERY + "stable-margin", nodes.stableMargin().toMillis() + "ms");
    // Cap the backoff at the lookup interval, so that a discovery source is queried promptly after
    // it recovers.
    long maxBackoffMillis = Math.max(MIN_INTERVAL_MILLIS, lookupInterval.toMillis());
    values.put(DISCOVERY + "exponential-backoff-max", maxBackoffMillis + "ms");
    values.put(BOOTSTRAP + "join-decider.class", MeshJoinDecider.class.getName());
    values.put(BOOTSTRAP + "contact-point.fallback-port", nodes.fallbackPort());
    // When discovery returns ports, each node may use a different admin port, so do not filter by
    // port.
    values.put(BOOTSTRAP + "contact-point.filter-on-fallback-port", false);
    return ConfigFactory.parseMap(values, "actormesh.discovery");
  }
}
