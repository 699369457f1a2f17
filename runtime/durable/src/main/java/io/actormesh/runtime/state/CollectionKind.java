package io.actormesh.runtime.state;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.Spliterator;

/** Names the behavior of a collection or map that its elements and {@code equals} do not show. */
final class CollectionKind {

  private CollectionKind() {}

  /** Returns a text that is equal for collections or maps that treat further elements alike. */
  static String of(Object container) {
    Collection<?> items =
        container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
    String noun = container instanceof Map ? "map" : items instanceof Set ? "set" : "list";
    // Unlike instanceof, a spliterator also reveals the collection behind an unmodifiable view.
    Spliterator<?> elements = items.spliterator();
    if (elements.hasCharacteristics(Spliterator.SORTED)) {
      return elements.getComparator() == null
          ? "a sorted " + noun
          : "a " + noun + " with a comparator";
    }
    Class<?> type = container.getClass();
    if (container instanceof EnumSet || container instanceof EnumMap) {
      return "a " + noun + " in the order of its enum";
    }
    if (container instanceof IdentityHashMap
        || container instanceof PriorityQueue
        || (!type.getName().startsWith("java.") && extendsJdkImplementation(type))) {
      return "a " + type.getName();
    }
    if (container instanceof LinkedHashMap<?, ?> linked && hasAccessOrder(linked)) {
      return "a map in access order";
    }
    return "a " + noun;
  }

  /** Returns whether a class can override the rules of a standard collection, such as eviction. */
  private static boolean extendsJdkImplementation(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return parent != null
        && parent != Object.class
        && (parent.getName().startsWith("java.")
            ? !Modifier.isAbstract(parent.getModifiers())
            : extendsJdkImplementation(parent));
  }

  @SuppressWarnings("unchecked") // The probe is an empty copy, which accepts any key.
  private static boolean hasAccessOrder(Map<?, ?> linked) {
    Map<Object, Object> probe = (Map<Object, Object>) ((LinkedHashMap<?, ?>) linked).clone();
    probe.clear();
    probe.put(1, 1);
    probe.put(2, 2);
    probe.put(1, 1);
    return probe.keySet().iterator().next().equals(2);
  }
}
