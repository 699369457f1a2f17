package io.actormesh.runtime.host.service;

import io.actormesh.runtime.link.OperationKey;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cache of routes, keyed by the identity of the operation key. A link passes the same key object
 * for every call to an operation, so a cache hit costs one reference comparison.
 *
 * <p>The cache has a fixed size, because remote peers choose the keys. Two keys that map to the
 * same slot evict each other and are resolved again. This class is thread-safe.
 */
public final class OperationRouteCache {

  private static final int SIZE = 512;

  private record Entry(OperationKey key, OperationRoute route) {}

  private final AtomicReferenceArray<@Nullable Entry> entries = new AtomicReferenceArray<>(SIZE);
  private final Function<OperationKey, OperationRoute> resolver;

  public OperationRouteCache(Function<OperationKey, OperationRoute> resolver) {
    this.resolver = resolver;
  }

  @SuppressWarnings("ReferenceEquality") // Identity avoids the string comparisons in equals().
  public OperationRoute get(OperationKey key) {
    int slot = System.identityHashCode(key) & (SIZE - 1);
    Entry entry = entries.getAcquire(slot);
    if (entry != null && entry.key() == key) {
      return entry.route();
    }
    OperationRoute route = resolver.apply(key);
    entries.setRelease(slot, new Entry(key, route));
    return route;
  }
}
