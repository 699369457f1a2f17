package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.MAX_CALLS;
import static io.actormesh.runtime.policy.PolicyKeyTypes.MIB;
import static io.actormesh.runtime.policy.PolicyKeyTypes.number;
import static io.actormesh.runtime.policy.PolicyKeyTypes.size;
import static io.actormesh.runtime.policy.PolicyKeyTypes.time;

import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.UnitFormat;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import java.time.Duration;
import java.util.List;

/**
 * The {@code throttle.*} settings, which configure the limits on the calling and the serving node.
 */
final class ThrottleKeys {

  static final PolicyKey<ServicePolicy, LimitValue> CALLER_IN_FLIGHT =
      PolicyKeyTypes.calls(
          "throttle.caller-in-flight",
          p ->
              new LimitValue(
                  p.throttle().callerInFlight(),
                  p.throttle().auto().has(AutoLimits.Setting.CALLER_IN_FLIGHT)),
          DefaultLimits.JVM.calls());
  static final PolicyKey<ServicePolicy, LimitValue> INSTANCE_IN_FLIGHT =
      PolicyKeyTypes.calls(
          "throttle.instance-in-flight",
          p ->
              new LimitValue(
                  p.throttle().instanceInFlight(),
                  p.throttle().auto().has(AutoLimits.Setting.INSTANCE_IN_FLIGHT)),
          DefaultLimits.JVM.calls());
  static final PolicyKey<ServicePolicy, LimitValue> QUEUE =
      PolicyKeyTypes.calls(
          "throttle.queue",
          p ->
              new LimitValue(
                  p.throttle().queue(), p.throttle().auto().has(AutoLimits.Setting.QUEUE)),
          DefaultLimits.JVM.calls());
  static final PolicyKey<ServicePolicy, LimitValue> QUEUE_BYTES =
      new PolicyKey<>(
          "throttle.queue-bytes",
          (section, key) ->
              LimitValue.of(
                  section.bytesOrAuto(key, PolicyKeyTypes.KIB, 4096 * MIB, DefaultLimits.AUTO),
                  DefaultLimits.JVM.callBytes()),
          p ->
              new LimitValue(
                  p.throttle().queueBytes(),
                  p.throttle().auto().has(AutoLimits.Setting.QUEUE_BYTES)),
          value -> UnitFormat.formatBytes(value.amount()));
  static final PolicyKey<ServicePolicy, LimitValue> INSTANCE_STREAMS =
      PolicyKeyTypes.calls(
          "throttle.instance-streams",
          p ->
              new LimitValue(
                  p.throttle().instanceStreams(),
                  p.throttle().auto().has(AutoLimits.Setting.INSTANCE_STREAMS)),
          DefaultLimits.INSTANCE_STREAMS);
  static final PolicyKey<ServicePolicy, LimitValue> MOVING_CALLS =
      PolicyKeyTypes.calls(
          "throttle.moving-calls",
          p ->
              new LimitValue(
                  p.throttle().movingCalls(),
                  p.throttle().auto().has(AutoLimits.Setting.MOVING_CALLS)),
          DefaultLimits.JVM.movingCalls());

  static final PolicyKey<ServicePolicy, Integer> CALLER_PENDING =
      number("throttle.caller-pending", p -> p.throttle().callerPending(), MAX_CALLS);
  static final PolicyKey<ServicePolicy, Duration> FAIL_FAST_AFTER =
      time("throttle.fail-fast-after", p -> p.throttle().failFastAfter(), Duration.ofHours(1));

  static final PolicyKey<ServicePolicy, Boolean> SHADOW =
      new PolicyKey<>("throttle.shadow", StrictConfig::flag, p -> p.throttle().shadow(), on -> on);
  static final PolicyKey<ServicePolicy, Integer> RATE =
      number("throttle.rate", p -> p.throttle().rate(), 0, MAX_CALLS);
  static final PolicyKey<ServicePolicy, Integer> BURST =
      number("throttle.burst", p -> p.throttle().burst(), 0, MAX_CALLS);
  static final PolicyKey<ServicePolicy, Long> BYTE_RATE =
      size("throttle.byte-rate", p -> p.throttle().byteRate(), 0, 512 * MIB);
  static final PolicyKey<ServicePolicy, Boolean> NEWEST_FIRST =
      new PolicyKey<>(
          "throttle.newest-first", StrictConfig::flag, p -> p.throttle().newestFirst(), on -> on);

  static final PolicyKey<ServicePolicy, AutoChoice<LimitAlgorithm>> ALGORITHM =
      AutoChoice.key(
          "throttle.algorithm",
          List.of(LimitAlgorithm.values()),
          ConstantNames::of,
          p ->
              new AutoChoice<>(
                  p.throttle().algorithm(), p.throttle().auto().has(AutoLimits.Setting.ALGORITHM)));

  static final PolicyKey<ServicePolicy, List<QuotaRule>> QUOTAS =
      new PolicyKey<>(
          QuotaRules.KEY, QuotaRules::read, p -> p.throttle().quotas(), QuotaRules::render);

  static final PolicyKey<ServicePolicy, List<CallLimit>> LIMITS =
      new PolicyKey<>(
          CallLimits.KEY, CallLimits::read, p -> p.throttle().limits(), CallLimits::render);

  static final PolicyKey<ServicePolicy, CallerWeights> WEIGHTS =
      new PolicyKey<>(
          CallerWeights.KEY,
          CallerWeights::read,
          p -> p.throttle().weights(),
          CallerWeights::render);

  static final List<PolicyKey<ServicePolicy, ?>> ALL =
      List.of(
          CALLER_IN_FLIGHT,
          INSTANCE_IN_FLIGHT,
          QUEUE,
          QUEUE_BYTES,
          INSTANCE_STREAMS,
          MOVING_CALLS,
          CALLER_PENDING,
          FAIL_FAST_AFTER,
          SHADOW,
          RATE,
          BURST,
          BYTE_RATE,
          NEWEST_FIRST,
          QUOTAS,
          LIMITS,
          WEIGHTS,
          ALGORITHM);

  private ThrottleKeys() {}

  static Throttle of(SettingsLayer layer) {
    return new Throttle(
        layer.get(CALLER_IN_FLIGHT).count(),
        layer.get(INSTANCE_IN_FLIGHT).count(),
        layer.get(QUEUE).count(),
        layer.get(QUEUE_BYTES).amount(),
        layer.get(INSTANCE_STREAMS).count(),
        layer.get(MOVING_CALLS).count(),
        layer.get(CALLER_PENDING),
        layer.get(FAIL_FAST_AFTER),
        layer.get(SHADOW),
        layer.get(RATE),
        layer.get(BURST),
        layer.get(BYTE_RATE),
        layer.get(NEWEST_FIRST),
        layer.get(QUOTAS),
        layer.get(LIMITS),
        layer.get(WEIGHTS),
        layer.get(ALGORITHM).value(),
        AutoLimits.where(
            setting ->
                switch (setting) {
                  case CALLER_IN_FLIGHT -> layer.get(CALLER_IN_FLIGHT).auto();
                  case INSTANCE_IN_FLIGHT -> layer.get(INSTANCE_IN_FLIGHT).auto();
                  case QUEUE -> layer.get(QUEUE).auto();
                  case QUEUE_BYTES -> layer.get(QUEUE_BYTES).auto();
                  case INSTANCE_STREAMS -> layer.get(INSTANCE_STREAMS).auto();
                  case MOVING_CALLS -> layer.get(MOVING_CALLS).auto();
                  case CODEC -> layer.get(PolicyKeys.CODEC).auto();
                  case EXECUTION -> layer.get(PolicyKeys.EXECUTION).auto();
                  case LOCALITY -> layer.get(BalanceKeys.LOCALITY).auto();
                  case ALGORITHM -> layer.get(ALGORITHM).auto();
                }));
  }
}
