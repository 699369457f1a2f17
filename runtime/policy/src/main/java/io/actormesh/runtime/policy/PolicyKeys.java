package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.MIB;
import static io.actormesh.runtime.policy.PolicyKeyTypes.constant;
import static io.actormesh.runtime.policy.PolicyKeyTypes.number;
import static io.actormesh.runtime.policy.PolicyKeyTypes.size;
import static io.actormesh.runtime.policy.PolicyKeyTypes.time;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.config.StrictConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** All policy settings with their ranges. Defaults are in reference.conf. */
final class PolicyKeys {

  static final PolicyKey<ServicePolicy, AutoChoice<String>> CODEC =
      AutoChoice.key(
          "codec",
          List.of("cbor", "kryo"),
          name -> name,
          p -> new AutoChoice<>(p.codec(), p.throttle().auto().has(AutoLimits.Setting.CODEC)));
  static final PolicyKey<ServicePolicy, AutoChoice<ExecutionModel>> EXECUTION =
      AutoChoice.key(
          "execution",
          List.of(ExecutionModel.values()),
          ConstantNames::of,
          p ->
              new AutoChoice<>(
                  p.execution(), p.throttle().auto().has(AutoLimits.Setting.EXECUTION)));
  static final PolicyKey<ServicePolicy, Integer> BLOCKING_THREADS =
      new PolicyKey<>(
          "blocking-threads",
          (section, key) -> section.integerOr(key, 1024, "virtual", ServicePolicy.VIRTUAL_THREADS),
          ServicePolicy::blockingThreads,
          threads -> threads == ServicePolicy.VIRTUAL_THREADS ? "virtual" : threads);
  static final PolicyKey<ServicePolicy, Integer> INSTANCES =
      number("instances", ServicePolicy::instances, 1024);
  static final PolicyKey<ServicePolicy, Long> MAX_PAYLOAD =
      size("max-payload", policy -> (long) policy.maxPayload(), 64 * MIB);
  static final PolicyKey<ServicePolicy, Duration> MIN_BACKOFF =
      time("restart.min-backoff", p -> p.restart().minBackoff(), Duration.ofMinutes(10));
  static final PolicyKey<ServicePolicy, Duration> MAX_BACKOFF =
      time("restart.max-backoff", p -> p.restart().maxBackoff(), Duration.ofMinutes(10));

  static final PolicyKey<OperationPolicy, Duration> DEADLINE =
      time("deadline", OperationPolicy::deadline, Duration.ofHours(24));
  static final PolicyKey<OperationPolicy, Priority> PRIORITY =
      constant("priority", OperationPolicy::priority, Priority.class);
  static final PolicyKey<OperationPolicy, Boolean> IDEMPOTENT =
      new PolicyKey<>("idempotent", StrictConfig::flag, OperationPolicy::idempotent, on -> on);
  static final PolicyKey<OperationPolicy, Integer> MAX_ATTEMPTS =
      number("max-attempts", OperationPolicy::maxAttempts, 10);

  /** The settings that apply to a service as a whole. */
  static final List<PolicyKey<ServicePolicy, ?>> SERVICE =
      Stream.of(
              List.of(CODEC, EXECUTION, BLOCKING_THREADS, INSTANCES, MAX_PAYLOAD),
              BalanceKeys.ALL,
              EjectionKeys.ALL,
              TrafficKeys.ALL,
              AccessKeys.ALL,
              ThrottleKeys.ALL,
              RetryKeys.SERVICE,
              List.of(MIN_BACKOFF, MAX_BACKOFF),
              HealthKeys.ALL)
          .<PolicyKey<ServicePolicy, ?>>flatMap(List::stream)
          .toList();

  /** The settings that can be set per operation. */
  static final List<PolicyKey<OperationPolicy, ?>> OPERATION =
      Stream.of(
              List.of(DEADLINE, PRIORITY, IDEMPOTENT, MAX_ATTEMPTS),
              RetryKeys.OPERATION,
              List.of(HedgeRules.HEDGE_AFTER))
          .<PolicyKey<OperationPolicy, ?>>flatMap(List::stream)
          .toList();

  private PolicyKeys() {}
}
