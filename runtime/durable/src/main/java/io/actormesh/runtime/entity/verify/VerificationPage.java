package io.actormesh.runtime.entity.verify;

import java.util.List;

/**
 * The progress of a verification since its previous page. The component names are part of the wire
 * format and of the admin API.
 *
 * @param equal the number of entities whose snapshots equal their events
 * @param results the entities that differ or cannot be verified
 * @param cursor the value that requests the next page, or an empty string after the last page
 */
public record VerificationPage(int equal, List<Result> results, String cursor) {

  /**
   * The result for one entity.
   *
   * @param outcome one of the constants of this class, as text because a later release may add more
   */
  public record Result(String key, String outcome, String detail) {
    /** The wrong snapshots are gone, and the entity has stopped using their state. */
    public static final String DISCARDED = "discarded";

    /** A snapshot is wrong, and the entity may still use it. */
    public static final String DIFFERENT = "different";

    public static final String UNVERIFIABLE = "unverifiable";

    /** Returns the difference of a discarded snapshot, and throws for any other outcome. */
    public String orThrow() {
      if (!outcome.equals(DISCARDED)) {
        throw new IllegalStateException("Failed to verify the entity. " + detail);
      }
      return detail;
    }
  }
}
