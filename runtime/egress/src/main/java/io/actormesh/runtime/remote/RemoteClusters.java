package io.actormesh.runtime.remote;

import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.RemoteEndpoints;
import io.actormesh.router.traffic.ClusterTarget;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.external.http.UpstreamTls;
import io.actormesh.runtime.policy.Policies;
import io.actormesh.runtime.policy.TrafficPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** The other clusters that this node can call. Thread-safe. */
public final class RemoteClusters implements RemoteEndpoints, AutoCloseable {

  private final Map<String, RemoteCluster> clusters = new TreeMap<>();
  private final Policies policies;

  private RemoteClusters(Policies policies) {
    this.policies = policies;
  }

  /**
   * Connects to every cluster that has addresses, and starts its health checks.
   *
   * @param blocking the executor that reloads the TLS files
   */
  public static RemoteClusters start(
      List<RemoteClusterSettings> settings, RemoteEnvironment environment, Executor blocking) {
    RemoteClusters remote = new RemoteClusters(environment.policies());
    for (RemoteClusterSettings cluster : settings) {
      if (!cluster.addresses().isEmpty()) {
        UpstreamTls tls = UpstreamTls.load(cluster.section(), cluster.tls(), blocking);
        remote.clusters.put(cluster.name(), new RemoteCluster(cluster, tls, environment));
      }
    }
    remote.clusters.values().forEach(RemoteCluster::start);
    return remote;
  }

  @Override
  public List<Endpoint> of(String cluster, String service) {
    RemoteCluster remote = clusters.get(cluster);
    return remote == null ? List.of() : remote.endpoints(service);
  }

  /**
   * Returns the problems that would prevent a failover, so that they are known before it is needed.
   *
   * @param services the stateless services whose policies are checked against the remote exports
   */
  public List<String> warnings(Collection<String> services) {
    List<String> warnings = new ArrayList<>();
    clusters.forEach(
        (name, cluster) -> {
          warnings.addAll(cluster.warnings());
          for (String service : services) {
            if (names(policies.of(service).current().traffic(), name) && cluster.rejects(service)) {
              warnings.add(
                  "The policy of "
                      + service
                      + " names remote cluster "
                      + name
                      + ", which does not export it as a stateless service. Add it to exports in"
                      + " actormesh.remote-clusters of that cluster.");
            }
          }
        });
    return warnings;
  }

  private static boolean names(TrafficPolicy policy, String cluster) {
    return policy.failoverClusters().contains(cluster)
        || policy.routes().stream()
            .anyMatch(rule -> rule.split().containsKey(ClusterTarget.of(cluster)));
  }

  @Override
  public void close() {
    clusters.values().forEach(RemoteCluster::close);
  }
}
