package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.policy.Policies;
import io.actormesh.runtime.remote.ExportState;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The services that a node's ingress exports to other clusters.
 *
 * @param clusters the clusters that may call this cluster
 * @param contracts the contracts that this node knows, by service name
 * @param states returns the current state of a service in this cluster
 */
public record Exports(
    List<RemoteClusterSettings> clusters,
    Map<String, ServiceContract<?>> contracts,
    Function<String, ExportState> states,
    Policies policies) {}
