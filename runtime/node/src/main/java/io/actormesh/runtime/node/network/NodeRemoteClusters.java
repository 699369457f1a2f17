package io.actormesh.runtime.node.network;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.node.system.NodeSystem;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.remote.RemoteClusters;
import io.actormesh.runtime.remote.RemoteEnvironment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Connects a node's routes and policies to the other clusters that it can call. */
public final class NodeRemoteClusters {

  private final ConfiguredPolicies policies;
  private final EndpointDirectory endpoints;
  private final RemoteClusters clusters;

  NodeRemoteClusters(
      NodePlan plan,
      NodeSystem node,
      EndpointDirectory endpoints,
      AccessGate access,
      StartedParts started) {
    this.policies = plan.policies();
    this.endpoints = endpoints;
    Executor blocking = node.actors.dispatchers().lookup(DispatcherSelector.blocking());
    RemoteEnvironment environment =
        new RemoteEnvironment(
            new HttpTransport(node.loops, node.timers, blocking),
            node.loops,
            node.timers,
            policies,
            access,
            node.config.subscribeTimeout());
    this.clusters =
        started.add(
            "remote clusters",
            RemoteClusters.start(plan.remoteClusters().clusters(), environment, blocking),
            RemoteClusters::close);
    endpoints.setRemoteEndpoints(clusters);
    // The findings for the configured policies were reported when the node was planned.
    policies.keepLocal(this::isStateful, Map.of(), new Findings());
  }

  /** Returns the problems that would prevent calls to other clusters. */
  public List<String> warnings() {
    return clusters.warnings(
        policies.services().stream().filter(service -> !isStateful(service)).toList());
  }

  /** Returns whether the registry lists the service as keyed or as a singleton. */
  private boolean isStateful(String service) {
    RegistrySnapshot registry = endpoints.snapshot();
    return registry.isSingleton(service)
        || registry.instances(service).stream()
            .anyMatch(instance -> instance.instance().labels().containsKey(HeldPartitions.LABEL));
  }
}
