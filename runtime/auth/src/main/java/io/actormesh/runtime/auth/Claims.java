package io.actormesh.runtime.auth;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /**
   * Returns the names in the claim at a path: a single value, the elements of an array, or the keys
   * of an object. Only a string of scopes is a list (RFC 8693, section 4.2). A missing claim has no
   * names.
   *
   * @return null if the names are unknown, because the token only refers to the claim or because
   *     the claim has another form
   */
  static @Nullable Set<String> names(Map<?, ?> claims, String path) {
    if (isReferredTo(claims, path)) {
      return null;
    }
    Object claim = find(claims, path);
    Set<String> names = new HashSet<>();
    if (claim instanceof String text && (path.equals("scope") || path.equals("scp"))) {
      names.addAll(Arrays.asList(text.strip().split("\\s+", -1)));
    } else if (isScalar(claim)) {
      names.add(String.valueOf(claim));
    } else if (claim instanceof Collection<?> list) {
      if (!list.stream().allMatch(Claims::isScalar)) {
        return null;
      }
      list.forEach(value -> names.add(String.valueOf(value)));
    } else if (claim instanceof Map<?, ?> object) {
      object.forEach(
          (name, value) -> {
            if (isGrant(value)) {
              names.add(String.valueOf(name));
            }
          });
    }
    names.remove("");
    // Such a name cannot travel with a call, and dropping it would defeat a deny rule.
    return names.stream().anyMatch(Claims::hasControlCharacter) ? null : names;
  }

  private static boolean hasControlCharacter(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (Character.isISOControl(name.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a claim or its parent is aggregated or distributed (OpenID Connect Core 1.0,
   * section 5.6.2), or is replaced by Entra ID's {@code hasgroups}.
   */
  private static boolean isReferredTo(Map<?, ?> claims, String path) {
    if (path.equals("groups") && hasAnyOf(claims.get("hasgroups"), List.of("true", "True"))) {
      return true;
    }
    return claims.get("_claim_names") instanceof Map<?, ?> referred
        && referred.keySet().stream()
            .anyMatch(name -> path.equals(name) || path.startsWith(name + "."));
  }

  /** Returns whether the value of an object's key grants it, unlike {@code "admin": false}. */
  private static boolean isGrant(@Nullable Object value) {
    return Boolean.TRUE.equals(value)
        || (value instanceof Map<?, ?> object && !object.isEmpty())
        || (value instanceof Collection<?> list && !list.isEmpty());
  }
}
