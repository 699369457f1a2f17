package io.actormesh.runtime.policy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A setting that is one of several values or {@code auto}. A policy's public accessor returns only
 * the value, so {@code auto} also has a fixed value.
 */
record AutoChoice<T>(T value, boolean auto) {

  /** Creates a setting whose first value is that of {@code auto}. */
  static <P, T> PolicyKey<P, AutoChoice<T>> key(
      String path, List<T> values, Function<T, String> names, Function<P, AutoChoice<T>> getter) {
    Map<String, AutoChoice<T>> choices = new TreeMap<>();
    choices.put("auto", new AutoChoice<>(values.get(0), true));
    values.forEach(value -> choices.put(names.apply(value), new AutoChoice<>(value, false)));
    return new PolicyKey<>(
        path,
        (section, key) -> section.choice(key, choices),
        getter,
        choice -> choice.auto() ? "auto" : names.apply(choice.value()));
  }
}
