package io.actormesh.runtime.config;

import io.actormesh.membership.formation.settings.DiscoverySettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.formation.settings.OutsiderMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads {@code actormesh.discovery}. */
final class DiscoveryReader {

  private static final Duration MIN_DURATION = Duration.ofMillis(10);
  private static final Duration MAX_DURATION = Duration.ofMinutes(5);

  private DiscoveryReader() {}

  /**
   * Reads the section.
   *
   * @param self the configured address of this node's cluster port
   */
  static DiscoverySettings read(StrictConfig discovery, HostPort self) {
    String method = discovery.string("method", TextRule.NAME);
    List<HostPort> seeds =
        discovery.stringList("seeds", TextRule.SEED).stream()
            .map(HostNames::address)
            .flatMap(Optional::stream)
            .map(seed -> isAliasOf(self, seed) ? self : seed)
            .toList();
    if (discovery.isValid("method", "seeds")) {
      checkSeeds(discovery, method, !seeds.isEmpty());
    }
    return new DiscoverySettings(
        method,
        seeds,
        discovery.duration("seed-timeout", MIN_DURATION, MAX_DURATION),
        discovery.duration("join-timeout", Duration.ofSeconds(1), Duration.ofHours(1)),
        discovery.duration("lookup-interval", MIN_DURATION, MAX_DURATION),
        discovery.flag("forms-new"),
        Set.copyOf(discovery.stringList("lost-nodes", TextRule.LINE)),
        discovery.choice("outsider", OutsiderMode.class),
        query(discovery));
  }

  /**
   * Returns whether a seed is this node under a different name for localhost. A node recognizes
   * itself as a seed only by its exact configured host.
   */
  private static boolean isAliasOf(HostPort self, HostPort seed) {
    return seed.port() == self.port()
        && HostNames.isLocalhost(seed.host())
        && HostNames.isLocalhost(self.host());
  }

  private static void checkSeeds(StrictConfig discovery, String method, boolean hasSeeds) {
    if (method.equals("seeds") && !hasSeeds) {
      discovery.rejectEither(
          "seeds",
          "method",
          "the discovery method is seeds, but no seed nodes are configured",
          "Set discovery.seeds or MESH_SEEDS");
    } else if (hasSeeds && !method.equals("self") && !method.equals("seeds")) {
      discovery.rejectEither(
          "seeds",
          "method",
          "seed nodes cannot be combined with the discovery method "
              + method
              + ", because the nodes could form two separate clusters",
          "Remove discovery.seeds and MESH_SEEDS, or set discovery.method = seeds");
    }
  }

  private static DiscoverySettings.Query query(StrictConfig discovery) {
    return new DiscoverySettings.Query(
        discovery.optionalString("name", TextRule.LINE),
        discovery.optionalString("port-name", TextRule.NAME),
        discovery.optionalString("protocol", TextRule.NAME),
        discovery.port("contact-port"),
        discovery.integer("required-nodes", 1, 1000),
        discovery.duration("stable-margin", MIN_DURATION, MAX_DURATION),
        discovery.stringList("dns.nameservers", TextRule.LINE),
        discovery.optionalString("kubernetes.namespace", TextRule.NAME),
        discovery.string("kubernetes.pod-label-selector", TextRule.LINE));
  }
}
