package io.actormesh.membership.formation.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the configuration of Pekko's service discovery. */
public final class DiscoveryConfig {

  private DiscoveryConfig() {}

  /**
   * Returns the configuration, which must take precedence over the application's. The result is
   * empty if the formation method has no lookup.
   */
  public static Config of(FormationMethod method, DiscoverySettings discovery) {
    return method instanceof DiscoveredNodes nodes
        ? of(nodes.method(), discovery)
        : ConfigFactory.empty();
  }

  private static Config of(String method, DiscoverySettings discovery) {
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
}
