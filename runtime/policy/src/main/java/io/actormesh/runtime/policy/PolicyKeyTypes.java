package io.actormesh.runtime.policy;

import io.actormesh.runtime.config.UnitFormat;
import io.actormesh.runtime.memory.DefaultLimits;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The value types of policy settings. */
final class PolicyKeyTypes {

  static final int MAX_CALLS = 1_000_000;
  static final long KIB = 1024;
  static final long MIB = 1024 * KIB;

  private static final Duration MIN_DURATION = Duration.ofMillis(1);

  private PolicyKeyTypes() {}

  /** Creates a setting for an integer from 1 to {@code max}. */
  static <P> PolicyKey<P, Integer> number(String path, Function<P, Integer> getter, int max) {
    return number(path, getter, 1, max);
  }

  /** Creates a setting for an integer from {@code min} to {@code max}. */
  static <P> PolicyKey<P, Integer> number(
      String path, Function<P, Integer> getter, int min, int max) {
    return new PolicyKey<>(
        path, (section, key) -> section.integer(key, min, max), getter, number -> number);
  }

  /** Creates a setting for a number of calls, whose value {@code auto} depends on the node. */
  static <P> PolicyKey<P, LimitValue> calls(String path, Function<P, LimitValue> getter, int auto) {
    return new PolicyKey<>(
        path,
        (section, key) ->
            LimitValue.of(section.integerOrAuto(key, MAX_CALLS, DefaultLimits.AUTO), auto),
        getter,
        LimitValue::count);
  }

  static <P> PolicyKey<P, Long> size(String path, Function<P, Long> getter, long max) {
    return size(path, getter, KIB, max);
  }

  static <P> PolicyKey<P, Long> size(String path, Function<P, Long> getter, long min, long max) {
    return new PolicyKey<>(
        path, (section, key) -> section.bytes(key, min, max), getter, UnitFormat::formatBytes);
  }

  static <P> PolicyKey<P, Duration> time(String path, Function<P, Duration> getter, Duration max) {
    return new PolicyKey<>(
        path,
        (section, key) -> section.duration(key, MIN_DURATION, max),
        getter,
        UnitFormat::format);
  }

  static <P> PolicyKey<P, String> choice(
      String path, Function<P, String> getter, Collection<String> allowed) {
    Map<String, String> choices = new TreeMap<>();
    for (String value : allowed) {
      choices.put(value, value);
    }
    return new PolicyKey<>(
        path, (section, key) -> section.choice(key, choices), getter, value -> value);
  }

  static <P, E extends Enum<E>> PolicyKey<P, E> constant(
      String path, Function<P, E> getter, Class<E> type) {
    return new PolicyKey<>(
        path, (section, key) -> section.choice(key, type), getter, ConstantNames::of);
  }

  /** Creates a setting for a fraction from 0 to 1. */
  static <P> PolicyKey<P, Double> share(String path, Function<P, Double> getter) {
    return new PolicyKey<>(path, (section, key) -> section.ratio(key), getter, share -> share);
  }
}
