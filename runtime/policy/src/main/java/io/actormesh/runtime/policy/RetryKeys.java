package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.number;
import static io.actormesh.runtime.policy.PolicyKeyTypes.share;
import static io.actormesh.runtime.policy.PolicyKeyTypes.time;

import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.RetrySettings;
import io.actormesh.runtime.config.StrictConfig;
import java.time.Duration;
import java.util.List;

/** The {@code retry.*} settings, which configure retries and the retry budget. */
final class RetryKeys {

  private static final Duration BACKOFF_LIMIT = Duration.ofMinutes(1);
  private static final int MAX_PER_SECOND = 100_000;

  static final PolicyKey<ServicePolicy, Double> BUDGET =
      share("retry.budget", p -> p.retryBudget().share());
  static final PolicyKey<ServicePolicy, Integer> PER_SECOND =
      number("retry.per-second", p -> p.retryBudget().perSecond(), 0, MAX_PER_SECOND);

  static final PolicyKey<OperationPolicy, Duration> BACKOFF =
      time("retry.backoff", p -> p.retry().backoff(), BACKOFF_LIMIT);
  static final PolicyKey<OperationPolicy, Duration> MAX_BACKOFF =
      time("retry.max-backoff", p -> p.retry().maxBackoff(), BACKOFF_LIMIT);
  static final PolicyKey<OperationPolicy, Boolean> FAILURES =
      new PolicyKey<>(
          "retry.failures", StrictConfig::flag, p -> p.retry().failures(), failures -> failures);

  /** The retry budget settings, which all calls to a service share. */
  static final List<PolicyKey<ServicePolicy, ?>> SERVICE = List.of(BUDGET, PER_SECOND);

  /** The retry settings that can be set per operation. */
  static final List<PolicyKey<OperationPolicy, ?>> OPERATION =
      List.of(BACKOFF, MAX_BACKOFF, FAILURES);

  private RetryKeys() {}

  static BudgetSettings budget(SettingsLayer layer) {
    return new BudgetSettings(layer.get(BUDGET), layer.get(PER_SECOND));
  }

  static RetrySettings of(SettingsLayer layer) {
    return new RetrySettings(layer.get(BACKOFF), layer.get(MAX_BACKOFF), layer.get(FAILURES));
  }
}
