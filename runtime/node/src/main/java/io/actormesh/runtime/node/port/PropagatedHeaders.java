package io.actormesh.runtime.node.port;

import io.actormesh.runtime.client.layer.RequestedFaults;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.request.PropagatedNames;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/** The names of the request headers that are propagated with calls. Thread-safe. */
final class PropagatedHeaders implements Supplier<PropagatedNames> {

  private record Union(Set<String> policies, PropagatedNames all) {}

  private final Set<String> settings;
  private final String apiKey;
  private final ConfiguredPolicies policies;
  private volatile Union union;

  PropagatedHeaders(NodeSettings node, ConfiguredPolicies policies) {
    this.settings = new HashSet<>(node.ingress().baggage());
    if (node.node().faults()) {
      settings.add(RequestedFaults.HEADER);
    }
    this.apiKey = node.ingress().security().auth().apiKeys().header().toLowerCase(Locale.ROOT);
    this.policies = policies;
    this.union = merge(policies.headers());
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A policy change always creates a new Set instance.
  public PropagatedNames get() {
    Union cached = union;
    Set<String> current = policies.headers();
    if (cached.policies() != current) {
      cached = merge(current);
      union = cached;
    }
    return cached.all();
  }

  private Union merge(Set<String> policyHeaders) {
    return new Union(policyHeaders, new PropagatedNames(settings, policyHeaders, apiKey));
  }
}
