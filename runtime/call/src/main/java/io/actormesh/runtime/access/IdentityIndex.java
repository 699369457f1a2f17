package io.actormesh.runtime.access;

import io.actormesh.runtime.policy.CallerPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first rule that matches a call's identity, at a cost that does not depend on the number
 * of rules. Immutable.
 */
final class IdentityIndex {

  private final Map<String, Integer> names = new HashMap<>();
  private final Map<String, Integer> prefixes = new HashMap<>();
  private final int[] prefixLengths;
  private int anonymous = Integer.MAX_VALUE;

  IdentityIndex(List<OperationRules.Rule> rules) {
    for (int position = 0; position < rules.size(); position++) {
      for (CallerPattern pattern : rules.get(position).callers()) {
        String value = pattern.value();
        switch (pattern.kind()) {
          case ANONYMOUS -> anonymous = Math.min(anonymous, position);
          case AUTHENTICATED -> prefixes.putIfAbsent("", position);
          case IDENTITY -> {
            if (value.endsWith("*")) {
              prefixes.putIfAbsent(value.substring(0, value.length() - 1), position);
            } else {
              names.putIfAbsent(value, position);
            }
          }
          default -> {}
        }
      }
    }
    prefixLengths = prefixes.keySet().stream().mapToInt(String::length).distinct().toArray();
  }

  /** Returns the position of the first matching rule, or {@link Integer#MAX_VALUE}. */
  int first(@Nullable String identity) {
    if (identity == null) {
      return anonymous;
    }
    int first = position(names, identity);
    for (int length : prefixLengths) {
      if (length <= identity.length()) {
        first = Math.min(first, position(prefixes, identity.substring(0, length)));
      }
    }
    return first;
  }

  private static int position(Map<String, Integer> positions, String key) {
    Integer position = positions.get(key);
    return position == null ? Integer.MAX_VALUE : position;
  }
}
