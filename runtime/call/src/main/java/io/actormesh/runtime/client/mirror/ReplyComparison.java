package io.actormesh.runtime.client.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A structural comparison of two replies in their JSON form. */
final class ReplyComparison {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_DIFFERENCES = 10;
  private static final int MAX_VALUE_LENGTH = 80;

  private final Set<String> ignore;
  private final boolean includeValues;
  private final List<String> found = new ArrayList<>();

  private ReplyComparison(Set<String> ignore, boolean includeValues) {
    this.ignore = ignore;
    this.includeValues = includeValues;
  }

  /**
   * Returns up to 10 differences between the replies, such as {@code items[0].price: 7 / 8}.
   *
   * @param ignore the paths of the fields to ignore, without array indexes, such as {@code
   *     items.price}
   * @param includeValues whether to include the differing values in addition to their paths
   */
  static List<String> differences(
      byte[] reply, byte[] mirrored, Set<String> ignore, boolean includeValues) {
    ReplyComparison comparison = new ReplyComparison(ignore, includeValues);
    comparison.compare("", "", read(reply), read(mirrored));
    return List.copyOf(comparison.found);
  }

  private static JsonNode read(byte[] json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new IllegalArgumentException("Invalid JSON in the reply", e);
    }
  }

  /**
   * Compares two JSON nodes recursively.
   *
   * @param path the path to display, including array indexes
   * @param field the same path without array indexes, which is matched against the ignored paths
   */
  private void compare(String path, String field, JsonNode original, JsonNode mirrored) {
    if (found.size() == MAX_DIFFERENCES || ignore.contains(field) || original.equals(mirrored)) {
      return;
    }
    if (original.isObject() && mirrored.isObject()) {
      Set<String> names = new TreeSet<>();
      original.fieldNames().forEachRemaining(names::add);
      mirrored.fieldNames().forEachRemaining(names::add);
      for (String name : names) {
        compare(
            childPath(path, name),
            childPath(field, name),
            original.path(name),
            mirrored.path(name));
      }
    } else if (original.isArray() && mirrored.isArray()) {
      for (int i = 0; i < Math.max(original.size(), mirrored.size()); i++) {
        compare(path + "[" + i + "]", field, original.path(i), mirrored.path(i));
      }
    } else {
      String location = path.isEmpty() ? "reply" : path;
      found.add(
          includeValues ? location + ": " + format(original) + " / " + format(mirrored) : location);
    }
  }

  private static String childPath(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }

  private static String format(JsonNode value) {
    String text = value instanceof MissingNode ? "(missing)" : value.toString();
    return text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, MAX_VALUE_LENGTH) + "…";
  }
}
