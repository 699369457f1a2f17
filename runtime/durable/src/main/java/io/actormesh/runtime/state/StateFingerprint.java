package io.actormesh.runtime.state;

import io.actormesh.runtime.state.StateLayout.Kind;
import io.actormesh.runtime.state.StateLayout.Slot;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sequence of the stored values in an object, which reveals whether that instance has since
 * been modified. It holds references instead of a hash, so two strings cannot collide. An immutable
 * part counts as one value. Not thread-safe while it is computed, and immutable afterward.
 */
final class StateFingerprint {

  /** The number of elements that an outline reads from each collection. */
  private static final int OUTLINE_ELEMENTS = 3;

  private static final int OUTLINE_VALUES = 200;

  /** Protects the stack. A deeper value cannot be stored. */
  private static final int MAX_DEPTH = 500;

  /** The depth from which visited objects are remembered, which ends a cycle. */
  private static final int TRACKED_DEPTH = 6;

  /** The number of array elements or characters that cost as much as one other value. */
  private static final int ELEMENTS_PER_VALUE = 8;

  private final StateLayout root;
  private final boolean outline;
  private final List<@Nullable Object> recorded;

  /** Whether this walk compares with {@link #recorded}, instead of adding to it. */
  private final boolean comparing;

  private int position;
  private int values;
  private boolean differs;
  private boolean mutable;
  private boolean truncated;

  /** Whether the object contains a value whose modification this class can miss. */
  private boolean opaque;

  /** The number of enclosing conversions, whose results are new objects in each walk. */
  private int conversions;

  private @Nullable Set<Object> visited;

  /** The number of objects in which each transient field has a value, or null if there is none. */
  private @Nullable IdentityHashMap<Slot, Integer> transientFields;

  /** The receiver of the mutable objects and their layouts, or null. */
  private @Nullable IdentityHashMap<Object, StateLayout> mutableParts;

  private StateFingerprint(
      StateLayout root, boolean outline, @Nullable List<@Nullable Object> expected) {
    this.root = root;
    this.outline = outline;
    this.comparing = expected != null;
    this.recorded = expected != null ? expected : new ArrayList<>();
  }

  /** Returns the fingerprint of all values of an object. */
  static StateFingerprint of(StateLayout layout, Object object) {
    return new StateFingerprint(layout, false, null).walk(object);
  }

  /**
   * Returns a fingerprint whose cost is bounded. Of each collection, it has only the size and the
   * first elements.
   */
  static StateFingerprint outlineOf(StateLayout layout, Object object) {
    return new StateFingerprint(layout, true, null).walk(object);
  }

  /** Returns the objects within a state that can be modified, with their layouts. */
  static IdentityHashMap<Object, StateLayout> mutablePartsOf(StateLayout layout, Object state) {
    IdentityHashMap<Object, StateLayout> parts = new IdentityHashMap<>();
    StateFingerprint walk = new StateFingerprint(layout, false, null);
    walk.mutableParts = parts;
    var unused = walk.walk(state);
    return parts;
  }

  private StateFingerprint walk(Object object) {
    add(object, root, 0);
    differs |= comparing && position != recorded.size();
    return this;
  }

  /** Returns whether the object, from which this fingerprint was taken, now has another one. */
  boolean hasChanged(Object object) {
    return !isImmutable() && new StateFingerprint(root, outline, recorded).walk(object).differs;
  }

  /** Compares like {@link #hasChanged}, and marks the newly filled transient fields as caches. */
  boolean hasChangedExceptCaches(Object object) {
    if (isImmutable()) {
      return false;
    }
    StateFingerprint now = new StateFingerprint(root, outline, recorded).walk(object);
    if (!now.differs && now.transientFields != null && transientFields != null) {
      IdentityHashMap<Slot, Integer> before = transientFields;
      now.transientFields.forEach(
          (slot, filled) -> {
            if (filled > before.getOrDefault(slot, 0)) {
              slot.cache().set(true);
            }
          });
    }
    return now.differs;
  }

  boolean isImmutable() {
    return !mutable && !truncated;
  }

  boolean isOutline() {
    return outline;
  }

  /** Returns whether every modification of the object changes its fingerprint. */
  boolean isExact() {
    return !truncated
        && !opaque
        && (transientFields == null
            || transientFields.keySet().stream().allMatch(slot -> slot.cache().get()));
  }

  /** Returns the cost of a comparison. */
  int values() {
    return values;
  }

  private void add(@Nullable Object value, StateLayout declared, int depth) {
    if (value == null || declared.kind == Kind.VALUE) {
      addValue(value, declared);
      return;
    }
    StateLayout layout = declared.resolve(value);
    if (layout.kind == Kind.VALUE || (conversions == 0 && layout.isImmutable(value))) {
      addValue(value, layout);
    } else if (depth > MAX_DEPTH || (outline && values > OUTLINE_VALUES)) {
      truncated = true;
    } else if (depth < TRACKED_DEPTH || outline || isFirstVisit(value, layout)) {
      addParts(value, layout, depth + 1);
    }
  }

  private boolean isFirstVisit(Object value, StateLayout layout) {
    if (visited == null) {
      visited = Collections.newSetFromMap(new IdentityHashMap<>());
    }
    // A conversion can return the collection that it has received.
    return layout.kind == Kind.CONVERTED || visited.add(value);
  }

  private void addParts(Object value, StateLayout layout, int depth) {
    switch (layout.kind) {
      case ITEMS -> {
        onContainer(value, layout);
        addAll((Collection<?>) value, layout.elements, depth);
      }
      case ENTRIES -> {
        onContainer(value, layout);
        addEntries((Map<?, ?>) value, layout, depth);
      }
      case OPTIONAL -> add(((Optional<?>) value).orElse(null), layout.elements, depth);
      case ARRAY -> {
        onMutable(value, layout);
        addArray(value, layout, depth);
      }
      case FIELDS -> addFields(value, layout, depth);
      case CONVERTED -> {
        onMutable(value, layout);
        addConverted(value, layout, depth);
      }
      default -> {
        onMutable(value, layout);
        opaque = true;
        addMark(StateLayout.comparable(value).hashCode());
      }
    }
  }

  private void addAll(Collection<?> items, StateLayout layout, int depth) {
    addMark(items.size());
    int count = 0;
    for (Object item : items) {
      if (skips(count++)) {
        return;
      }
      add(item, layout, depth);
    }
  }

  private void addEntries(Map<?, ?> entries, StateLayout layout, int depth) {
    addMark(entries.size());
    int count = 0;
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      if (skips(count++)) {
        return;
      }
      add(entry.getKey(), layout.keys, depth);
      add(entry.getValue(), layout.elements, depth);
    }
  }

  private boolean skips(int index) {
    boolean skips = outline && index >= OUTLINE_ELEMENTS;
    truncated |= skips;
    return skips;
  }

  private void addArray(Object array, StateLayout layout, int depth) {
    if (array instanceof Object[] objects) {
      addAll(Arrays.asList(objects), layout.elements, depth);
      return;
    }
    int length = Array.getLength(array);
    int count = outline ? Math.min(length, OUTLINE_ELEMENTS * ELEMENTS_PER_VALUE) : length;
    truncated |= count < length;
    values += count / ELEMENTS_PER_VALUE;
    addMark(PrimitiveArrays.hash(array, count));
  }

  private void addFields(Object owner, StateLayout layout, int depth) {
    addMark(layout);
    for (Slot slot : layout.slots) {
      Object value = slot.read(owner);
      if (slot.stored()) {
        if (!slot.isFinal()) {
          onMutable(owner, layout);
        }
        add(value, slot.layout(), depth);
      } else if (!slot.isFinal() || (value != null && !Immutability.ofClass(value.getClass()))) {
        onMutable(owner, layout);
        transientFields = transientFields == null ? new IdentityHashMap<>(2) : transientFields;
        transientFields.merge(slot, isDefault(value) ? 0 : 1, Integer::sum);
      }
    }
  }

  private void addConverted(Object value, StateLayout layout, int depth) {
    // The cost of a conversion is unbounded, unless it returns a number or a time.
    if (outline && !layout.hasSmallForm) {
      truncated = true;
      if (value instanceof Collection<?> items) {
        addMark(items.size());
      } else if (value instanceof Map<?, ?> entries) {
        addMark(entries.size());
      }
      return;
    }
    Object form = layout.formOf(value);
    if (form == null) {
      add(value, layout.unconverted(value), depth);
      return;
    }
    conversions++;
    add(form, layout.elements, depth);
    conversions--;
  }

  private static boolean isDefault(@Nullable Object value) {
    return value == null
        || Boolean.FALSE.equals(value)
        || (value instanceof Number number && number.doubleValue() == 0);
  }

  private void onContainer(Object container, StateLayout layout) {
    if ((!mutable || mutableParts != null) && !Immutability.isFixed(container)) {
      onMutable(container, layout);
    }
  }

  private void onMutable(Object value, StateLayout layout) {
    mutable = true;
    if (mutableParts != null) {
      mutableParts.put(value, layout);
    }
  }

  /** Adds a size, a hash or the layout of a class. */
  private void addMark(Object mark) {
    values++;
    if (comparing) {
      differs |= position >= recorded.size() || !mark.equals(recorded.get(position++));
    } else {
      recorded.add(mark);
    }
  }

  private void addValue(@Nullable Object value, StateLayout layout) {
    values++;
    if (conversions > 0 && value instanceof String text) {
      values += text.length() / ELEMENTS_PER_VALUE;
    }
    if (!comparing) {
      recorded.add(value);
    } else if (differs || position >= recorded.size()) {
      differs = true;
    } else {
      Object expected = recorded.get(position++);
      differs = value != expected && !isEqual(expected, value, layout);
    }
  }

  private static boolean isEqual(
      @Nullable Object expected, @Nullable Object value, StateLayout layout) {
    if (expected == null || value == null) {
      return false;
    }
    return layout.kind == Kind.VALUE
        ? value.equals(expected)
        : value.getClass() == expected.getClass()
            && StateComparison.haveSameStoredValues(layout, expected, value);
  }
}
