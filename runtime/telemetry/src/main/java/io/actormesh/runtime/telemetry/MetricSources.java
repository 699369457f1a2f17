package io.actormesh.runtime.telemetry;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The registry of statistics that components compute on demand. Components are started after the
 * metrics registry is created, so a source reports its default value until its supplier is
 * registered. Thread-safe.
 */
public final class MetricSources {

  private final Map<MetricSource<?>, Supplier<?>> suppliers = new ConcurrentHashMap<>();

  /** Sets or replaces the supplier of a source. The supplier may be called on any thread. */
  public <T> void register(MetricSource<T> source, Supplier<T> supplier) {
    suppliers.put(source, supplier);
  }

  /** Returns the current value of a source. */
  // The cast is safe, because register() accepts only a supplier of the source's type.
  @SuppressWarnings("unchecked")
  public <T> T read(MetricSource<T> source) {
    Supplier<T> supplier = (Supplier<T>) suppliers.get(source);
    return supplier == null ? source.defaultValue() : supplier.get();
  }
}
