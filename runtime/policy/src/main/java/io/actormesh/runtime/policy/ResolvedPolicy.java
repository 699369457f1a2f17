package io.actormesh.runtime.policy;

import io.actormesh.runtime.policy.EffectivePolicy.Level;
import io.actormesh.runtime.policy.EffectivePolicy.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A resolved policy with the origin of each value. */
record ResolvedPolicy(String service, SettingsLayer values, Map<String, SettingsLayer> operations) {

  ServicePolicy policy() {
    Map<String, OperationPolicy> policies = new TreeMap<>();
    operations.forEach((name, layer) -> policies.put(name, layer.operationPolicy()));
    return values.servicePolicy(service, policies);
  }

  /**
   * Returns the values of {@code current} with their origins. A value that differs from the
   * configured value is attributed to a policy that was published at runtime.
   */
  EffectivePolicy effective(ServicePolicy current) {
    Map<String, Value> rendered = render(PolicyKeys.SERVICE, current, values);
    rendered.putAll(render(PolicyKeys.OPERATION, current.defaults(), values));
    Map<String, Map<String, Value>> renderedOperations = new TreeMap<>();
    current
        .operations()
        .forEach(
            (name, policy) ->
                renderedOperations.put(
                    name,
                    render(PolicyKeys.OPERATION, policy, operations.getOrDefault(name, values))));
    return new EffectivePolicy(service, rendered, renderedOperations);
  }

  private static <P> Map<String, Value> render(
      List<? extends PolicyKey<P, ?>> keys, P current, SettingsLayer resolved) {
    Map<String, Value> rendered = new LinkedHashMap<>();
    for (PolicyKey<P, ?> key : keys) {
      SettingsLayer.Sourced sourced = resolved.sourced(key);
      boolean asResolved = sourced.value().equals(key.valueIn(current));
      rendered.put(
          key.path(),
          asResolved
              ? new Value(key.render(current), sourced.level(), sourced.origin())
              : new Value(key.render(current), Level.PUBLISHED, "published"));
    }
    return rendered;
  }
}
