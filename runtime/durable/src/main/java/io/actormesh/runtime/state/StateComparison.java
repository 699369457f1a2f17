package io.actormesh.runtime.state;

import io.actormesh.runtime.state.StateLayout.Kind;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares two states of an entity field by field. A state need not define {@code equals}, and that
 * method would miss transient fields and the comparator of a set.
 */
public final class StateComparison {

  /** The properties that count as a difference. */
  public enum Scope {
    /** The stored fields. */
    STORED,
    /** All fields except caches. */
    FIELDS,
    /** The same fields, and whether two places refer to the same mutable object. */
    REFERENCES
  }

  private static final int DIGEST_DEPTH = 4;

  private static final ClassValue<Boolean> DEFINES_EQUALS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          try {
            return !type.isRecord()
                && type.getMethod("equals", Object.class).getDeclaringClass() != Object.class
                && type.getMethod("hashCode").getDeclaringClass() != Object.class;
          } catch (NoSuchMethodException e) {
            return false;
          }
        }
      };

  private final Scope scope;

  /** The counterpart of each mutable object that has been visited. It also ends cycles. */
  private final IdentityHashMap<Object, Object> visited = new IdentityHashMap<>();

  /**
   * Whether the current objects are not stored by their fields. Such a class can compute its fields
   * lazily, so its own {@code equals} decides if it has one.
   */
  private boolean unstored;

  private StateComparison(Scope scope, boolean unstored) {
    this.scope = scope;
    this.unstored = unstored;
  }

  /** Returns the path and the kind of the first difference, without values. */
  public static Optional<String> difference(
      StateLayouts layouts, Object expected, Object actual, Scope scope) {
    return Optional.ofNullable(
            new StateComparison(scope, false).compare(expected, actual, layouts.any))
        .map(path -> expected.getClass().getSimpleName() + path);
  }

  static boolean haveSameStoredValues(StateLayout layout, Object expected, Object actual) {
    return new StateComparison(Scope.STORED, false).compare(expected, actual, layout) == null;
  }

  @SuppressWarnings("ReferenceEquality") // Identity is the fast path, and reveals shared objects.
  private @Nullable String compare(
      @Nullable Object expected, @Nullable Object actual, StateLayout declared) {
    if (expected == actual) {
      return null;
    }
    if (expected == null || actual == null) {
      return actual == null ? " is null" : " is not null";
    }
    StateLayout layout = declared.resolve(expected);
    if (layout.kind == Kind.VALUE) {
      return compareValues(expected, actual);
    }
    if (hasIdentity(expected, layout)) {
      Object earlier = visited.put(expected, actual);
      if (earlier == actual) {
        return null;
      }
      if (earlier != null && scope == Scope.REFERENCES) {
        return " is a copy instead of an object that another field shares";
      }
    }
    return layout.kind == Kind.CONVERTED
        ? compareConverted(expected, actual, layout)
        : compareParts(expected, actual, layout);
  }

  private static boolean hasIdentity(Object value, StateLayout layout) {
    return !layout.isImmutable(value)
        && !Immutability.isFixed(value)
        && !value.getClass().isRecord()
        && !(value instanceof Optional);
  }

  private static @Nullable String compareValues(Object expected, Object actual) {
    return expected.equals(actual) ? null : " has another value";
  }

  private @Nullable String compareParts(Object expected, Object actual, StateLayout layout) {
    if (isContainer(expected) && isContainer(actual)) {
      return compareContainers(expected, actual, layout);
    }
    if (layout.kind == Kind.OPAQUE || (layout.kind == Kind.FIELDS && usesEquals(expected))) {
      return compareValues(StateLayout.comparable(expected), StateLayout.comparable(actual));
    }
    if (expected.getClass() != actual.getClass()) {
      return " has another class";
    }
    if (expected instanceof Optional<?> optional) {
      return compare(optional.orElse(null), ((Optional<?>) actual).orElse(null), layout.elements);
    }
    return layout.kind == Kind.ARRAY
        ? compareArrays(expected, actual, layout)
        : compareFields(expected, actual, layout);
  }

  private boolean usesEquals(Object value) {
    return unstored && DEFINES_EQUALS.get(value.getClass());
  }

  /** Compares the objects, which reveals a lossy conversion, and then their stored forms. */
  private @Nullable String compareConverted(Object expected, Object actual, StateLayout layout) {
    StateLayout own = layout.unconverted(expected);
    Object expectedForm = layout.formOf(expected);
    Object actualForm = layout.formOf(actual);
    boolean converts = expectedForm != null && actualForm != null;
    boolean isStructure = own.kind != Kind.FIELDS && own.kind != Kind.OPAQUE;
    boolean definesEquals = DEFINES_EQUALS.get(expected.getClass());
    if (!converts || isStructure || definesEquals) {
      String difference = new StateComparison(scope, true).compare(expected, actual, own);
      // Bytes and text can have the order of a hash table.
      boolean isText = layout.elements.kind == Kind.VALUE || layout.elements.kind == Kind.ARRAY;
      if (difference != null || !converts || isText) {
        return difference;
      }
    }
    // A conversion can return the collection that it has received.
    visited.remove(expected);
    String difference = compare(expectedForm, actualForm, layout.elements);
    if (hasIdentity(expected, layout)) {
      visited.put(expected, actual);
    }
    return difference;
  }

  private static boolean isContainer(Object value) {
    return value instanceof Collection || value instanceof Map;
  }

  private @Nullable String compareFields(Object expected, Object actual, StateLayout layout) {
    boolean outer = unstored;
    for (StateLayout.Slot slot : layout.slots) {
      unstored = outer || !slot.stored();
      String difference =
          slot.stored() || (scope != Scope.STORED && !slot.cache().get())
              ? compare(slot.read(expected), slot.read(actual), slot.layout())
              : null;
      unstored = outer;
      if (difference != null) {
        return "." + slot.field().getName() + difference;
      }
    }
    return null;
  }

  private @Nullable String compareArrays(Object expected, Object actual, StateLayout layout) {
    if (expected instanceof Object[] objects) {
      return compareInOrder(
          Arrays.asList(objects), Arrays.asList((Object[]) actual), layout.elements);
    }
    return Objects.deepEquals(expected, actual) ? null : " has other elements";
  }

  private @Nullable String compareContainers(Object expected, Object actual, StateLayout layout) {
    String kind = CollectionKind.of(expected);
    String actualKind = CollectionKind.of(actual);
    if (!kind.equals(actualKind)) {
      return " is " + actualKind + " instead of " + kind;
    }
    if (expected instanceof Map<?, ?> map) {
      return compareUnordered(
          map.entrySet(), ((Map<?, ?>) actual).entrySet(), layout.keys, layout.elements);
    }
    return expected instanceof Set<?> set
        ? compareUnordered(
            entriesOf(set), entriesOf((Set<?>) actual), layout.elements, layout.elements)
        : compareInOrder((Collection<?>) expected, (Collection<?>) actual, layout.elements);
  }

  private static List<Map.Entry<?, ?>> entriesOf(Set<?> set) {
    return set.stream()
        .<Map.Entry<?, ?>>map(item -> new AbstractMap.SimpleImmutableEntry<>(item, null))
        .toList();
  }

  private @Nullable String compareInOrder(
      Collection<?> expected, Collection<?> actual, StateLayout layout) {
    if (expected.size() != actual.size()) {
      return " has another size";
    }
    Iterator<?> others = actual.iterator();
    int index = 0;
    for (Object item : expected) {
      String difference = compare(item, others.next(), layout);
      if (difference != null) {
        return "[" + index + "]" + difference;
      }
      index++;
    }
    return null;
  }

  /** Ignores the order, because that of a hash table depends on its history and on the JVM. */
  private @Nullable String compareUnordered(
      Collection<? extends Map.Entry<?, ?>> expected,
      Collection<? extends Map.Entry<?, ?>> actual,
      StateLayout keys,
      StateLayout values) {
    if (expected.size() != actual.size()) {
      return " has another size";
    }
    Map<Integer, Deque<Map.Entry<?, ?>>> candidates = new HashMap<>();
    for (Map.Entry<?, ?> entry : actual) {
      candidates
          .computeIfAbsent(digest(entry.getKey(), keys, DIGEST_DEPTH), any -> new ArrayDeque<>(1))
          .add(new AbstractMap.SimpleImmutableEntry<>(entry));
    }
    for (Map.Entry<?, ?> entry : expected) {
      Deque<Map.Entry<?, ?>> similar = candidates.get(digest(entry.getKey(), keys, DIGEST_DEPTH));
      Map.Entry<?, ?> match = similar == null ? null : take(similar, entry.getKey(), keys);
      if (match == null) {
        return " has other elements";
      }
      String difference = compare(entry.getValue(), match.getValue(), values);
      if (difference != null) {
        return "[*]" + difference;
      }
    }
    return null;
  }

  private Map.@Nullable Entry<?, ?> take(
      Deque<Map.Entry<?, ?>> similar, @Nullable Object key, StateLayout layout) {
    for (Iterator<Map.Entry<?, ?>> each = similar.iterator(); each.hasNext(); ) {
      Map.Entry<?, ?> candidate = each.next();
      if (compare(key, candidate.getKey(), layout) == null) {
        each.remove();
        return candidate;
      }
      visited.remove(key);
    }
    return null;
  }

  /** Returns a hash that is equal for objects without a difference. */
  private int digest(@Nullable Object value, StateLayout declared, int depth) {
    if (value == null || depth == 0) {
      return 0;
    }
    StateLayout layout = declared.resolve(value);
    if (layout.kind == Kind.VALUE || (layout.kind == Kind.FIELDS && usesEquals(value))) {
      return value.hashCode();
    }
    if (layout.kind == Kind.ITEMS) {
      return ((Collection<?>) value)
          .stream().mapToInt(item -> digest(item, layout.elements, depth - 1)).sum();
    }
    if (layout.kind == Kind.CONVERTED && !isContainer(value)) {
      return DEFINES_EQUALS.get(value.getClass())
          ? value.hashCode()
          : digest(layout.formOf(value), layout.elements, depth - 1);
    }
    int hash = 0;
    for (StateLayout.Slot slot : layout.slots) {
      hash = 31 * hash + (slot.stored() ? digest(slot.read(value), slot.layout(), depth - 1) : 0);
    }
    return hash;
  }
}
