package io.actormesh.runtime.state;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The deserialized objects that lack a field of their stored form. Pekko passes an entity only the
 * object, so this table is the way to tell it, with any journal. It does not retain the objects.
 * Thread-safe.
 */
final class IgnoredFields {

  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object value, @Nullable ReferenceQueue<Object> queue) {
      super(value, queue);
      hash = System.identityHashCode(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other == this || (other instanceof Key key && get() != null && key.refersTo(get()));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private final Map<Reference<?>, List<String>> byValue = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  void put(Object value, List<String> fields) {
    for (Reference<?> key = collected.poll(); key != null; key = collected.poll()) {
      byValue.remove(key);
    }
    byValue.put(new Key(value, collected), fields);
  }

  List<String> get(Object value) {
    return byValue.isEmpty() ? List.of() : byValue.getOrDefault(new Key(value, null), List.of());
  }
}
