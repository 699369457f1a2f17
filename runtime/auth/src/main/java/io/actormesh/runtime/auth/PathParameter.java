package io.actormesh.runtime.auth;

import org.jspecify.annotations.Nullable;

/**
 * The conversion of a route's path parameter. Access rules compare canonical texts, so that all
 * spellings of a value are treated alike. Implementations are thread-safe.
 */
public interface PathParameter {

  /** Returns the canonical text of a spelling, or null if the route would reject it. */
  @Nullable String canonical(String text);

  /** Returns the canonical text of the value that a call has for this parameter. */
  String valueOf(GuardedCall call);

  /** Returns whether the parameter's type has a text form, with which rules can be compared. */
  boolean isComparable();
}
