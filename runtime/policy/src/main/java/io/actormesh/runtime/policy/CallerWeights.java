package io.actormesh.runtime.policy;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The weights of callers in a service's fair queue ({@code throttle.weights}). Immutable. Lookups
 * do not allocate.
 *
 * @param byCaller the weights by authenticated identity or, for calls without an identity, by
 *     calling service. The key {@code ingress} matches any ingress. Unlisted callers have weight 1
 */
public record CallerWeights(Map<String, Integer> byCaller) {

  static final String KEY = "throttle.weights";

  private static final String CALLER = "caller";
  private static final String WEIGHT = "weight";
  private static final String INGRESS = "ingress";
  private static final int MAX_WEIGHT = 100;

  public CallerWeights {
    byCaller = Map.copyOf(byCaller);
  }

  /** Returns the weight of a caller. */
  public int of(@Nullable String identity, String caller) {
    if (byCaller.isEmpty()) {
      return 1;
    }
    String name = MeshCaller.isIngress(caller) ? INGRESS : caller;
    return byCaller.getOrDefault(identity == null ? name : identity, 1);
  }

  static CallerWeights read(StrictConfig section, String key) {
    Map<String, Integer> weights = new TreeMap<>();
    for (StrictConfig entry : section.sections(key)) {
      int weight = entry.integer(WEIGHT, 1, MAX_WEIGHT);
      for (String caller : entry.stringList(CALLER, TextRule.LINE)) {
        if (weights.put(caller, weight) != null) {
          entry.reject(CALLER, caller + " is listed more than once", "List each caller only once");
        }
      }
    }
    return new CallerWeights(weights);
  }

  /** Converts the weights to the configuration format that {@link #read} accepts. */
  Object render() {
    return new TreeMap<>(byCaller)
        .entrySet().stream()
            .map(each -> Map.of(CALLER, List.of(each.getKey()), WEIGHT, each.getValue()))
            .toList();
  }
}
