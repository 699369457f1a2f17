package io.actormesh.runtime.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads the keys of list elements, which have no defaults and may therefore be absent. */
final class OptionalKeys {

  private OptionalKeys() {}

  static <T> Optional<T> read(StrictConfig section, String key, Function<String, T> reader) {
    section.declare(key);
    return section.has(key) ? Optional.of(reader.apply(key)) : Optional.empty();
  }

  static Optional<String> string(StrictConfig section, String key, TextRule rule) {
    return read(section, key, present -> section.string(key, rule));
  }

  static Optional<List<String>> list(StrictConfig section, String key, TextRule rule) {
    return read(section, key, present -> section.stringList(key, rule));
  }

  static Map<String, String> map(
      StrictConfig section, String key, TextRule names, TextRule values) {
    return read(section, key, present -> section.stringMap(key, names, values)).orElse(Map.of());
  }
}
