package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.tls.ClientFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of one section of {@code actormesh.remote-clusters}.
 *
 * @param addresses the cluster's ingress addresses; empty if this node does not call the cluster
 * @param serverName the name in the ingress's certificate, if it differs from the address
 * @param tls this node's client certificate, and the authorities of the ingress's certificate
 * @param exports the services that the cluster may call in this cluster
 * @param clientName the name that the cluster's client certificate must have
 * @param clientAuthorities the authorities that sign the cluster's client certificate
 * @hidden
 */
@ApiStatus.Internal
public record RemoteClusterSettings(
    String name,
    List<HostPort> addresses,
    Optional<String> serverName,
    ClientFiles tls,
    Set<String> exports,
    String clientName,
    Optional<Path> clientAuthorities) {

  private static final String SECTION = "actormesh.remote-clusters";

  /** Returns the names of the clusters that have addresses. The configuration may be invalid. */
  public static Set<String> callable(Config config) {
    Set<String> names = new TreeSet<>();
    if (config.hasPath(SECTION) && config.getValue(SECTION) instanceof ConfigObject clusters) {
      clusters.forEach(
          (name, value) -> {
            if (value instanceof ConfigObject cluster && cluster.get("addresses") != null) {
              Object addresses = cluster.get("addresses").unwrapped();
              if (!List.of().equals(addresses) && !"".equals(addresses)) {
                names.add(name);
              }
            }
          });
    }
    return names;
  }

  /** Returns the path of this cluster's section. */
  public String section() {
    return SECTION + "." + name;
  }
}
