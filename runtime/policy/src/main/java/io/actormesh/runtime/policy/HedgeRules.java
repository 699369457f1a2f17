package io.actormesh.runtime.policy;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.policy.EffectivePolicy.Level;
import io.actormesh.runtime.policy.EffectivePolicy.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The {@code hedge-after} setting and its validation. */
final class HedgeRules {

  private static final Map<String, Double> PERCENTILES = percentiles();

  static final PolicyKey<OperationPolicy, Double> HEDGE_AFTER =
      new PolicyKey<>(
          "hedge-after",
          (section, key) -> section.choice(key, PERCENTILES),
          OperationPolicy::hedgePercentile,
          HedgeRules::name);

  private static final String KEY = HEDGE_AFTER.path();
  private static final String REMOVE = "Remove " + KEY + " or set it to off";

  private HedgeRules() {}

  private static Map<String, Double> percentiles() {
    Map<String, Double> byName = new TreeMap<>();
    DoubleStream.of(0, 50, 75, 90, 95, 97, 98, 99, 99.5, 99.9)
        .forEach(percentile -> byName.put(name(percentile), percentile));
    return byName;
  }

  private static String name(double percentile) {
    if (!Double.isFinite(percentile)) {
      return String.valueOf(percentile);
    }
    return percentile == 0
        ? "off"
        : "p" + BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
  }

  /**
   * Reports the {@code hedge-after} settings of a service that can have no effect. A setting in the
   * default section is not reported, because it applies only to the calls that can be hedged.
   *
   * @param contract the service's operations, or an empty map if this node has no contract
   * @param stateful whether the service is keyed, a singleton or external
   */
  static List<Finding> check(
      ResolvedPolicy resolved,
      ServicePolicy policy,
      Map<String, OperationDefaults> contract,
      boolean stateful) {
    if (policy.defaults().hedgePercentile() == 0
        && policy.operations().values().stream().allMatch(each -> each.hedgePercentile() == 0)) {
      return List.of();
    }
    EffectivePolicy effective = resolved.effective(policy);
    String section = "actormesh.services." + policy.service() + ".";
    List<Finding> findings = new ArrayList<>();
    Value shared = effective.values().get(KEY);
    if (shared != null && shared.level() != Level.DEFAULT && isOn(policy.defaults())) {
      if (stateful) {
        findings.add(statefulError(section + KEY, shared));
      } else if (!contract.isEmpty() && !hedgesAny(policy, contract)) {
        String problem =
            "no operation is hedged (expected: an idempotent operation with a single reply, no"
                + " streams and max-attempts of at least 2)";
        findings.add(Finding.warning(section + KEY, shared.origin(), problem, REMOVE));
      }
    }
    effective
        .operations()
        .forEach(
            (name, values) -> {
              Value own = values.get(KEY);
              OperationPolicy operation = policy.operation(name);
              if (own != null && isOn(operation) && isOwnSetting(own, shared)) {
                String path = section + "operations." + name + "." + KEY;
                Finding finding =
                    stateful
                        ? statefulError(path, own)
                        : checkOperation(path, own.origin(), operation, contract.get(name));
                if (finding != null) {
                  findings.add(finding);
                }
              }
            });
    return findings;
  }

  private static boolean isOn(OperationPolicy policy) {
    return policy.hedgePercentile() != 0;
  }

  private static boolean isOwnSetting(Value own, @Nullable Value shared) {
    return own.level() == Level.OPERATION
        || (own.level() == Level.PUBLISHED && !own.equals(shared));
  }

  private static boolean hedgesAny(ServicePolicy policy, Map<String, OperationDefaults> contract) {
    return contract.values().stream()
        .anyMatch(
            declared -> {
              OperationPolicy operation = policy.operation(declared.operation());
              return isOn(operation) && checkOperation("", "", operation, declared) == null;
            });
  }

  private static Finding statefulError(String path, Value setting) {
    return Finding.error(
        path,
        setting.origin(),
        "calls to a keyed, singleton or external service cannot be hedged (expected: a stateless"
            + " service of this mesh)",
        REMOVE);
  }

  private static @Nullable Finding checkOperation(
      String path, String origin, OperationPolicy policy, @Nullable OperationDefaults declared) {
    if (declared != null && !declared.unary()) {
      String problem =
          "a one-way or streaming operation cannot be hedged (expected: a single reply and no"
              + " streams)";
      return Finding.error(path, origin, problem, REMOVE);
    }
    if (declared != null && !policy.idempotent()) {
      return Finding.error(
          path,
          origin,
          "the operation is not idempotent, and a hedged call can run more than once",
          "Declare the operation idempotent if that is safe, or remove " + KEY);
    }
    // This is only a warning, so that an operator can always disable retries with one setting.
    return policy.maxAttempts() > 1
        ? null
        : Finding.warning(
            path,
            origin,
            "the operation is not hedged, because max-attempts is 1",
            "Set max-attempts to at least 2, or remove " + KEY);
  }
}
