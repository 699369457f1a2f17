package io.actormesh.runtime.ingress.auth;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the claims of a token in the forms that common issuers use. */
final class Claims {

  private Claims() {}

  /** Returns the claim at a path, in which each dot separates two names or is part of a name. */
  static @Nullable Object find(Map<?, ?> claims, String path) {
    Object found = claims.get(path);
    for (int dot = path.indexOf('.'); found == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
      if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
        found = find(nested, path.substring(dot + 1));
      }
    }
    return found;
  }

  /** Returns whether a claim, or one of its elements, is among the accepted values. */
  static boolean hasAnyOf(@Nullable Object claim, List<String> accepted) {
    if (claim instanceof Collection<?> elements) {
      return elements.stream()
          .anyMatch(element -> isScalar(element) && hasAnyOf(element, accepted));
    }
    return isScalar(claim) && accepted.contains(String.valueOf(claim));
  }

  private static boolean isScalar(@Nullable Object value) {
    return value instanceof String || value instanceof Number || value instanceof Boolean;
  }

  /** Returns whether a claim has a form that {@link #names} understands. */
  static boolean isListOfNames(@Nullable Object claim) {
    return claim instanceof String
        || claim instanceof Map
        || (claim instanceof Collection<?> list && list.stream().allMatch(Claims::isScalar));
  }

  /** Returns the words of a string, the elements of an array, or the keys of an object. */
  static Set<String> names(@Nullable Object claim) {
    Set<String> names = new TreeSet<>();
    if (claim instanceof String text) {
      names.addAll(Arrays.asList(text.strip().split("\\s+", -1)));
    } else if (claim instanceof Collection<?> list) {
      list.stream().filter(Claims::isScalar).forEach(value -> names.add(String.valueOf(value)));
    } else if (claim instanceof Map<?, ?> object) {
      object.forEach(
          (name, value) -> {
            if (isGrant(value)) {
              names.add(String.valueOf(name));
            }
          });
    }
    names.remove("");
    return names;
  }

  /** Returns whether the value of an object's key grants it, unlike {@code "admin": false}. */
  private static boolean isGrant(@Nullable Object value) {
    return Boolean.TRUE.equals(value)
        || (value instanceof Map<?, ?> object && !object.isEmpty())
        || (value instanceof Collection<?> list && !list.isEmpty());
  }
}
