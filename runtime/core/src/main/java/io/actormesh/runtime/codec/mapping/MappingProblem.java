package io.actormesh.runtime.codec.mapping;

/**
 * An annotation or member that does not take effect in JSON.
 *
 * @param where the affected type or member, such as {@code Profile.createdAt}
 */
public record MappingProblem(Kind kind, String where, String problem, String fix) {

  /** The consequence of a problem. */
  public enum Kind {
    /** The JSON form is ambiguous. */
    CONFLICT,
    /** A reply could contain data that the annotation is meant to hide. */
    DISCLOSURE,
    /** Requests and replies differ from those of Jackson. */
    DIFFERENCE,
    /** Replies differ from those of Jackson. */
    REPLY_DIFFERENCE,
    /** Requests differ from those of Jackson. */
    REQUEST_DIFFERENCE
  }

  @Override
  public String toString() {
    return where + ": " + problem + ". Fix: " + fix;
  }
}
