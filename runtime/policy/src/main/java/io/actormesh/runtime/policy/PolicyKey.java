package io.actormesh.runtime.policy;

import io.actormesh.runtime.config.StrictConfig;
import java.util.function.Function;

/**
 * A policy setting.
 *
 * @param path the path within the service's section, such as {@code throttle.queue}
 * @param reader reads and validates the value
 * @param getter extracts the value from a policy
 * @param renderer converts the value to the configuration format that {@code reader} accepts
 * @param <P> the type of the policy that contains the setting
 * @param <T> the type of the value
 */
record PolicyKey<P, T>(
    String path, Reader<T> reader, Function<P, T> getter, Function<T, Object> renderer) {

  /** Reads a key of a section. */
  interface Reader<T> {
    T read(StrictConfig section, String key);
  }

  T read(StrictConfig section) {
    return reader.read(section, path);
  }

  T valueIn(P policy) {
    return getter.apply(policy);
  }

  Object render(P policy) {
    return renderer.apply(valueIn(policy));
  }
}
