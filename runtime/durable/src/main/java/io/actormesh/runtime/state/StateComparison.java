package io.actormesh.runtime.state;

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

  private final StateLayout root;
  private final Scope scope;

  /** The counterpart of each mutable object that has been visited. It also ends cycles. */
  private final IdentityHashMap<Object, Object> visited = new IdentityHashMap<>();

  private StateComparison(Object state, Scope scope) {
    this.root = StateLayout.of(state.getClass());
    this.scope = scope;
  }

  /** Returns the path and the kind of the first difference in any field, without values. */
  public static Optional<String> difference(Object expected, Object actual) {
    return difference(expected, actual, Scope.FIELDS);
  }

  /** Returns the path and the kind of the first difference, without values. */
  public static Optional<String> difference(Object expected, Object actual, Scope scope) {
    return Optional.ofNullable(new StateComparison(expected, scope).compare(expected, actual))
        .map(path -> expected.getClass().getSimpleName() + path);
  }

  @SuppressWarnings("ReferenceEquality") // Identity is the fast path, and reveals shared objects.
  private @Nullable String compare(@Nullable Object expected, @Nullable Object actual) {
    if (expected == actual) {
      return null;
    }
    if (expected == null || actual == null) {
      return actual == null ? " is null" : " is not null";
    }
    StateLayout layout = StateLayout.of(expected.getClass());
    if (layout.immutable && !layout.readable) {
      return expected.equals(actual) ? null : " has another value";
    }
    if (!layout.immutable && !layout.fixedCollection && !expected.getClass().isRecord()) {
      Object earlier = visited.put(expected, actual);
      if (earlier == actual) {
        return null;
      }
      if (earlier != null && scope == Scope.REFERENCES && !(expected instanceof Optional)) {
        return " is a copy instead of an object that another field shares";
      }
    }
    if (isContainer(expected) && isContainer(actual)) {
      return compareContainers(expected, actual);
    }
    if (expected instanceof Optional<?> first && actual instanceof Optional<?> second) {
      return compare(first.orElse(null), second.orElse(null));
    }
    boolean byFields =
        !(expected instanceof Enum)
            && (layout.isPartOf(root) || (layout.readable && !layout.definesEquals));
    if (!byFields && !expected.getClass().isArray()) {
      return StateLayout.comparable(expected).equals(StateLayout.comparable(actual))
          ? null
          : " has another value";
    }
    if (expected.getClass() != actual.getClass()) {
      return " has another class";
    }
    return byFields ? compareFields(expected, actual, layout) : compareArrays(expected, actual);
  }

  private static boolean isContainer(Object value) {
    return value instanceof Collection || value instanceof Map;
  }

  private @Nullable String compareFields(Object expected, Object actual, StateLayout layout) {
    for (StateLayout.Slot slot : layout.slots) {
      String difference =
          slot.stored() || (scope != Scope.STORED && !slot.cache().get())
              ? compare(slot.read(expected), slot.read(actual))
              : null;
      if (difference != null) {
        return "." + slot.field().getName() + difference;
      }
    }
    return null;
  }

  private @Nullable String compareArrays(Object expected, Object actual) {
    if (expected instanceof Object[] objects) {
      return compareInOrder(Arrays.asList(objects), Arrays.asList((Object[]) actual));
    }
    return Objects.deepEquals(expected, actual) ? null : " has other elements";
  }

  private @Nullable String compareContainers(Object expected, Object actual) {
    String kind = CollectionKind.of(expected);
    String actualKind = CollectionKind.of(actual);
    if (!kind.equals(actualKind)) {
      return " is " + actualKind + " instead of " + kind;
    }
    if (expected instanceof Map<?, ?> map) {
      return compareUnordered(map.entrySet(), ((Map<?, ?>) actual).entrySet());
    }
    return expected instanceof Set<?> set
        ? compareUnordered(entriesOf(set), entriesOf((Set<?>) actual))
        : compareInOrder((Collection<?>) expected, (Collection<?>) actual);
  }

  private static List<Map.Entry<?, ?>> entriesOf(Set<?> set) {
    return set.stream()
        .<Map.Entry<?, ?>>map(item -> new AbstractMap.SimpleImmutableEntry<>(item, true))
        .toList();
  }

  private @Nullable String compareInOrder(Collection<?> expected, Collection<?> actual) {
    if (expected.size() != actual.size()) {
      return " has another size";
    }
    Iterator<?> others = actual.iterator();
    int index = 0;
    for (Object item : expected) {
      String difference = compare(item, others.next());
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
      Collection<? extends Map.Entry<?, ?>> actual) {
    if (expected.size() != actual.size()) {
      return " has another size";
    }
    Map<Integer, Deque<Map.Entry<?, ?>>> candidates = new HashMap<>();
    for (Map.Entry<?, ?> entry : actual) {
      candidates
          .computeIfAbsent(digest(entry.getKey(), DIGEST_DEPTH), any -> new ArrayDeque<>(1))
          .add(new AbstractMap.SimpleImmutableEntry<>(entry));
    }
    for (Map.Entry<?, ?> entry : expected) {
      Deque<Map.Entry<?, ?>> similar = candidates.get(digest(entry.getKey(), DIGEST_DEPTH));
      Map.Entry<?, ?> match = similar == null ? null : take(similar, entry.getKey());
      if (match == null) {
        return " has other elements";
      }
      String difference = compare(entry.getValue(), match.getValue());
      if (difference != null) {
        return "[*]" + difference;
      }
    }
    return null;
  }

  private Map.@Nullable Entry<?, ?> take(Deque<Map.Entry<?, ?>> similar, @Nullable Object key) {
    for (Iterator<Map.Entry<?, ?>> each = similar.iterator(); each.hasNext(); ) {
      Map.Entry<?, ?> candidate = each.next();
      if (compare(key, candidate.getKey()) == null) {
        each.remove();
        return candidate;
      }
      visited.remove(key);
    }
    return null;
  }

  /** Returns a hash that is equal for objects without a difference. */
  private int digest(@Nullable Object value, int depth) {
    if (value == null || depth == 0 || value instanceof Map || value.getClass().isArray()) {
      return 0;
    }
    if (value instanceof Collection<?> items) {
      return items.stream().mapToInt(item -> digest(item, depth - 1)).sum();
    }
    StateLayout layout = StateLayout.of(value.getClass());
    if (!layout.isPartOf(root)) {
      return layout.immutable && layout.definesEquals ? value.hashCode() : 0;
    }
    int hash = 0;
    for (StateLayout.Slot slot : layout.slots) {
      hash = 31 * hash + (slot.stored() ? digest(slot.read(value), depth - 1) : 0);
    }
    return hash;
  }
}
