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
    /** The mesh reads requests and writes replies differently than Jackson would. */
    DIFFERENCE,
    /** The mesh writes replies differently than Jackson would. */
    REPLY_DIFFERENCE,
    /** The mesh reads requests differently than Jackson would. */
    REQUEST_DIFFERENCE
  }

  @Override
  public String toString() {
    return where + ": " + problem + ". Fix: " + fix;
  }
}
