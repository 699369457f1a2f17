package io.actormesh.runtime.codec.schema;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Measures how much the schemas of two services have in common, from 0 (nothing) to 1 (everything).
 * Nested types are ignored, because unrelated services often share those of a library.
 */
public final class SchemaSimilarity {
  private SchemaSimilarity() {}

  /** Compares the names of the stored fields, regardless of the types that have them. */
  public static double ofFields(Collection<String> lines, Collection<String> otherLines) {
    return overlap(fields(lines), fields(otherLines));
  }

  /** Compares the types. Two types match if they have the same name and the same field names. */
  public static double ofTypes(Collection<String> lines, Collection<String> otherLines) {
    return overlap(fieldsByType(lines).entrySet(), fieldsByType(otherLines).entrySet());
  }

  private static Set<String> fields(Collection<String> lines) {
    Set<String> fields = new HashSet<>();
    fieldsByType(lines).values().forEach(fields::addAll);
    return fields;
  }

  /** Returns the direct fields of each type and subtype, by its path without the service. */
  private static Map<String, Set<String>> fieldsByType(Collection<String> lines) {
    Map<String, Set<String>> types = new HashMap<>();
    for (String line : lines) {
      StringBuilder type = new StringBuilder();
      Set<String> field = Set.of();
      for (String segment : SchemaPaths.segments(SchemaPaths.pathOf(line))) {
        if (segment.startsWith(".")) {
          field = Set.of(segment);
          break;
        }
        type.append(segment);
      }
      types
          .computeIfAbsent(type.substring(type.indexOf("/") + 1), name -> new TreeSet<>())
          .addAll(field);
    }
    return types;
  }

  /** Returns the Dice coefficient of two sets. */
  private static <T> double overlap(Set<T> one, Set<T> other) {
    long common = one.stream().filter(other::contains).count();
    return common == 0 ? 0 : 2.0 * common / (one.size() + other.size());
  }
}
