package io.actormesh.runtime.state;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the parts of an object that can change in place. It is comparable only with another
 * fingerprint of the same instance. Immutable parts cost nothing, and transient fields are skipped
 * because they may be caches. Not thread-safe while it is computed, and immutable afterward.
 */
final class StateFingerprint {

  private static final StateFingerprint IMMUTABLE =
      new StateFingerprint(StateLayout.of(String.class), 0);

  /** Ends cycles, and protects the stack. */
  private static final int MAX_DEPTH = 200;

  private final StateLayout root;
  private final int limit;
  private long hash;
  private int values;
  private boolean mutable;
  private boolean truncated;

  /** Whether the object contains a value whose modification the hash can miss. */
  private boolean opaque;

  /** The number of objects in which each transient field has a value, or null if there is none. */
  private @Nullable IdentityHashMap<StateLayout.Slot, Integer> transientFields;

  /** The receiver of the mutable objects, or null. */
  private @Nullable Set<Object> mutableParts;

  private StateFingerprint(StateLayout root, int limit) {
    this.root = root;
    this.limit = limit;
  }

  /**
   * Returns the fingerprint of an object.
   *
   * @param limit the number of values after which collections contribute only their size
   */
  static StateFingerprint of(Object object, int limit) {
    StateLayout layout = StateLayout.of(object.getClass());
    if (layout.immutable) {
      return IMMUTABLE;
    }
    StateFingerprint fingerprint = new StateFingerprint(layout, limit);
    fingerprint.add(object, false, 0);
    return fingerprint;
  }

  /** Returns whether the object, from which this fingerprint was taken, now has another one. */
  boolean hasChanged(Object object) {
    return !isImmutable() && of(object, limit).hash != hash;
  }

  /** Compares like {@link #hasChanged}, and marks the newly filled transient fields as caches. */
  boolean hasChangedExceptCaches(Object object) {
    if (isImmutable()) {
      return false;
    }
    StateFingerprint now = of(object, limit);
    if (now.hash == hash && now.transientFields != null && transientFields != null) {
      IdentityHashMap<StateLayout.Slot, Integer> before = transientFields;
      now.transientFields.forEach(
          (slot, filled) -> {
            if (filled > before.getOrDefault(slot, 0)) {
              slot.cache().set(true);
            }
          });
    }
    return now.hash != hash;
  }

  /** Returns the objects within a state that can be modified, as an identity set. */
  static Set<Object> mutablePartsOf(Object state) {
    StateFingerprint walk =
        new StateFingerprint(StateLayout.of(state.getClass()), CheckedState.VALUES_PER_COMMAND);
    Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
    walk.mutableParts = parts;
    walk.add(state, false, 0);
    return parts;
  }

  private void onMutable(Object value) {
    mutable = true;
    if (mutableParts != null) {
      mutableParts.add(value);
    }
  }

  boolean isImmutable() {
    return !mutable && !truncated;
  }

  boolean isTruncated() {
    return truncated;
  }

  /** Returns whether every modification of the object changes its fingerprint. */
  boolean isExact() {
    return !truncated
        && !opaque
        && (transientFields == null
            || transientFields.keySet().stream().allMatch(slot -> slot.cache().get()));
  }

  int limit() {
    return limit;
  }

  int values() {
    return values;
  }

  private void add(@Nullable Object value, boolean fixedContent, int depth) {
    values++;
    if (value == null || value instanceof String || value instanceof Integer) {
      mix(Objects.hashCode(value));
      return;
    }
    StateLayout layout = StateLayout.of(value.getClass());
    if (layout.immutable || (fixedContent && layout.fixedCollection)) {
      addImmutable(value, layout);
    } else if (depth > MAX_DEPTH || values - limit > limit) {
      truncated = true;
    } else if (value instanceof Collection<?> items) {
      onCollection(value, layout);
      addAll(items, depth);
    } else if (value instanceof Map<?, ?> entries) {
      onCollection(value, layout);
      addAll(entries.keySet(), depth);
      addAll(entries.values(), depth);
    } else if (value instanceof Optional<?> optional) {
      add(optional.orElse(null), false, depth + 1);
    } else if (value.getClass().isArray()) {
      onMutable(value);
      addArray(value, depth);
    } else if (layout.isPartOf(root)) {
      addFields(value, layout, depth);
    } else {
      onMutable(value);
      opaque = true;
      mix(StateLayout.comparable(value).hashCode());
    }
  }

  /** Adds a value that can only be replaced. The hash code of a large one would be expensive. */
  private void addImmutable(Object value, StateLayout layout) {
    if (value instanceof Long || value instanceof Double) {
      // Their hash codes have only 32 bits, and are equal for 0 and -1.
      mix(value instanceof Double real ? Double.doubleToLongBits(real) : (Long) value);
    } else {
      mix(
          layout.readable || layout.fixedCollection
              ? System.identityHashCode(value)
              : value.hashCode());
    }
  }

  private void addAll(Collection<?> items, int depth) {
    mix(items.size());
    for (Object item : items) {
      if (isFull()) {
        return;
      }
      add(item, false, depth + 1);
    }
  }

  private void addArray(Object array, int depth) {
    if (array instanceof byte[] bytes) {
      values += bytes.length / 32;
      mix(isFull() ? bytes.length : Arrays.hashCode(bytes));
      return;
    }
    int length = Array.getLength(array);
    mix(length);
    for (int i = 0; i < length && !isFull(); i++) {
      add(Array.get(array, i), false, depth + 1);
    }
  }

  private void addFields(Object owner, StateLayout layout, int depth) {
    for (StateLayout.Slot slot : layout.slots) {
      Object value = slot.read(owner);
      if (slot.isFinal() && isFixed(value, slot)) {
        continue;
      }
      if (!slot.isFinal() || !slot.stored()) {
        onMutable(owner);
      }
      if (slot.stored()) {
        add(value, slot.fixedContent(), depth + 1);
      } else {
        transientFields = transientFields == null ? new IdentityHashMap<>(2) : transientFields;
        transientFields.merge(slot, isDefault(value) ? 0 : 1, Integer::sum);
      }
    }
  }

  private static boolean isDefault(@Nullable Object value) {
    return value == null
        || Boolean.FALSE.equals(value)
        || (value instanceof Number number && number.doubleValue() == 0);
  }

  private void onCollection(Object collection, StateLayout layout) {
    if (!layout.fixedCollection) {
      onMutable(collection);
    }
  }

  private static boolean isFixed(@Nullable Object value, StateLayout.Slot slot) {
    if (value == null) {
      return true;
    }
    StateLayout layout = StateLayout.of(value.getClass());
    return layout.immutable || (slot.fixedContent() && layout.fixedCollection);
  }

  private boolean isFull() {
    truncated |= values >= limit;
    return values >= limit;
  }

  private void mix(long value) {
    hash = Long.rotateLeft((hash + value + 1) * 0x9E3779B97F4A7C15L, 29);
  }
}
