package io.actormesh.runtime.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Suggests the intended configuration key for a misspelled one.
 *
 * <p>Uses the edit distance from Vladimir Levenshtein, "Binary codes capable of correcting
 * deletions, insertions and reversals", 1966.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class NearestKey {

  private NearestKey() {}

  /**
   * Returns the known key with the smallest edit distance, or empty if none is close enough. The
   * maximum distance is a third of the key's length, but at least 2.
   */
  public static Optional<String> of(String key, Collection<String> known) {
    String normalized = normalize(key);
    int maxDistance = Math.max(2, normalized.length() / 3);
    // Ties are broken alphabetically, so that the suggestion is deterministic.
    return known.stream()
        .filter(candidate -> distance(normalized, normalize(candidate)) <= maxDistance)
        .filter(
            candidate -> distance(normalized, normalize(candidate)) < normalize(candidate).length())
        .min(
            Comparator.comparingInt(
                    (String candidate) -> distance(normalized, normalize(candidate)))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** Returns the Levenshtein distance: the number of inserted, deleted and replaced characters. */
  public static int distance(String from, String to) {
    int[] previous = new int[to.length() + 1];
    for (int column = 0; column <= to.length(); column++) {
      previous[column] = column;
    }
    for (int row = 1; row <= from.length(); row++) {
      int[] current = new int[to.length() + 1];
      current[0] = row;
      for (int column = 1; column <= to.length(); column++) {
        int substitutionCost = from.charAt(row - 1) == to.charAt(column - 1) ? 0 : 1;
        int insertOrDelete = Math.min(previous[column], current[column - 1]) + 1;
        current[column] = Math.min(insertOrDelete, previous[column - 1] + substitutionCost);
      }
      previous = current;
    }
    return previous[to.length()];
  }

  // Case and separators are ignored, so maxBody, max_body and max-body are treated as equal.
  private static String normalize(String key) {
    return key.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }
}
