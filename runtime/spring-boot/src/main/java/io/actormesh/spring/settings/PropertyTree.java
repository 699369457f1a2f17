package io.actormesh.spring.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the properties of one source into nested sections and lists. Not thread-safe. */
final class PropertyTree {

  private final Map<Object, Object> root = new HashMap<>();

  /**
   * Adds a value at a path of keys and list indexes.
   *
   * @throws IllegalArgumentException if the path conflicts with that of another property
   */
  @SuppressWarnings("unchecked") // This method creates all mutable maps of the tree.
  void put(List<Object> path, Object value, String property) {
    Map<Object, Object> section = root;
    int sections = value instanceof Map ? path.size() : path.size() - 1;
    for (Object key : path.subList(0, sections)) {
      if (!(section.computeIfAbsent(key, absent -> new HashMap<>()) instanceof Map<?, ?> child)) {
        throw conflict(property, key);
      }
      section = (Map<Object, Object>) child;
    }
    if (sections < path.size() && section.put(path.get(sections), value) instanceof Map) {
      throw conflict(property, path.get(sections));
    }
  }

  Config toConfig(String origin) {
    return ((ConfigObject) ConfigValueFactory.fromAnyRef(withLists(root), origin)).toConfig();
  }

  private static IllegalArgumentException conflict(String property, Object key) {
    return new IllegalArgumentException(
        property
            + ": '"
            + key
            + "' has both a value and nested properties. Write a key that contains a dot in"
            + " brackets, as in \"[a.b]\"");
  }

  private static Object withLists(Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      return value;
    }
    if (!map.isEmpty() && map.keySet().stream().allMatch(Integer.class::isInstance)) {
      return new TreeMap<>(map).values().stream().map(PropertyTree::withLists).toList();
    }
    Map<String, Object> converted = new HashMap<>();
    map.forEach((key, each) -> converted.put(key.toString(), withLists(each)));
    return converted;
  }
}
