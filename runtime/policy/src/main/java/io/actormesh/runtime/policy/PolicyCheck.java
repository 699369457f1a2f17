package io.actormesh.runtime.policy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.UnitFormat;
import io.actormesh.runtime.policy.EffectivePolicy.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Validates policies. */
final class PolicyCheck {

  private PolicyCheck() {}

  /**
   * Merges a section with the defaults and reports conflicting values. A conflict is reported only
   * if the section itself sets one of the values.
   */
  static void checkConflicts(StrictConfig section, SettingsLayer own, SettingsLayer defaults) {
    SettingsLayer merged = own.withFallback(defaults);
    checkOrder(section, own, merged, PolicyKeys.MIN_BACKOFF, PolicyKeys.MAX_BACKOFF);
    checkOrder(section, own, merged, EjectionKeys.BASE_TIME, EjectionKeys.MAX_TIME);
    if (setsEither(own, PolicyKeys.MAX_PAYLOAD, ThrottleKeys.QUEUE_BYTES)
        && section.isValid(PolicyKeys.MAX_PAYLOAD.path(), ThrottleKeys.QUEUE_BYTES.path())
        // The default differs between nodes, and an empty queue accepts a call of any size.
        && !merged.get(ThrottleKeys.QUEUE_BYTES).auto()
        && merged.get(ThrottleKeys.QUEUE_BYTES).amount() < merged.get(PolicyKeys.MAX_PAYLOAD)) {
      section.rejectEither(
          pathOfFirstSet(own, ThrottleKeys.QUEUE_BYTES, PolicyKeys.MAX_PAYLOAD),
          PolicyKeys.MAX_PAYLOAD.path(),
          "throttle.queue-bytes is less than max-payload, so a request of the maximum size could"
              + " never be queued",
          "Set throttle.queue-bytes to at least "
              + UnitFormat.formatBytes(merged.get(PolicyKeys.MAX_PAYLOAD)));
    }
  }

  /** Warns if a service sets the size of a thread pool that it does not use. */
  static void checkUnused(
      StrictConfig section, SettingsLayer own, SettingsLayer defaults, Findings findings) {
    String threads = PolicyKeys.BLOCKING_THREADS.path();
    String execution = PolicyKeys.EXECUTION.path();
    if (own.has(PolicyKeys.BLOCKING_THREADS)
        && section.isValid(threads, execution)
        && own.withFallback(defaults).get(PolicyKeys.EXECUTION).value()
            != ExecutionModel.BLOCKING) {
      findings.add(
          Finding.warning(
              section.path(threads),
              section.origin(threads),
              "this setting has no effect, because the service does not have its own thread pool",
              "Set " + section.path(execution) + " = blocking"));
    }
  }

  private static void checkOrder(
      StrictConfig section,
      SettingsLayer own,
      SettingsLayer merged,
      PolicyKey<?, Duration> shorter,
      PolicyKey<?, Duration> longer) {
    if (setsEither(own, shorter, longer)
        && section.isValid(shorter.path(), longer.path())
        && merged.get(longer).compareTo(merged.get(shorter)) < 0) {
      section.rejectEither(
          pathOfFirstSet(own, longer, shorter),
          shorter.path(),
          name(longer) + " is shorter than " + name(shorter),
          "Set " + longer.path() + " to at least " + UnitFormat.format(merged.get(shorter)));
    }
  }

  private static String name(PolicyKey<?, ?> key) {
    return key.path().substring(key.path().lastIndexOf('.') + 1);
  }

  /**
   * Validates a policy by converting it to configuration and reading it back, so that the same
   * rules apply as for files.
   */
  static void check(ServicePolicy policy, Groups groups, Findings findings) {
    Map<String, Object> settings = settings(PolicyKeys.SERVICE, policy);
    settings.putAll(settings(PolicyKeys.OPERATION, policy.defaults()));
    if (policy.throttle().auto().has(AutoLimits.Setting.QUEUE_BYTES)) {
      // The rendered number would be compared with max-payload like a configured one.
      settings.put(ThrottleKeys.QUEUE_BYTES.path(), "auto");
    }
    StrictConfig section = section(policy.service(), settings, findings);
    SettingsLayer layer = SettingsLayer.read(section, ServiceLayers.KEYS, Level.DEFAULT);
    checkConflicts(section, layer, layer);
    TrafficGroups.check(section, layer, groups);
    policy
        .operations()
        .forEach(
            (name, operation) -> {
              Map<String, Object> operationSettings = settings(PolicyKeys.OPERATION, operation);
              String path = policy.service() + ".operations." + name;
              SettingsLayer.read(
                  section(path, operationSettings, findings), PolicyKeys.OPERATION, Level.DEFAULT);
            });
  }

  private static <P> Map<String, Object> settings(List<? extends PolicyKey<P, ?>> keys, P policy) {
    Map<String, Object> settings = new LinkedHashMap<>();
    // Each setting is wrapped in a ConfigValue so that dots in nested keys are not parsed as paths.
    keys.forEach(
        key ->
            settings.put(
                key.path(), ConfigValueFactory.fromAnyRef(key.render(policy), "published")));
    return settings;
  }

  private static StrictConfig section(
      String name, Map<String, Object> settings, Findings findings) {
    return StrictConfig.at(
        "actormesh.services." + name, ConfigFactory.parseMap(settings, "published"), findings);
  }

  private static boolean setsEither(
      SettingsLayer own, PolicyKey<?, ?> first, PolicyKey<?, ?> second) {
    return own.has(first) || own.has(second);
  }

  private static String pathOfFirstSet(
      SettingsLayer own, PolicyKey<?, ?> first, PolicyKey<?, ?> second) {
    return own.has(first) ? first.path() : second.path();
  }
}
