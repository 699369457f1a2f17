package io.actormesh.runtime.access;

import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.CallerPattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The precomputed access decision for one caller and operation. The calls of one caller can differ
 * only in their authenticated identity, so only the identity is checked per call.
 *
 * @param steps the steps in evaluation order; the first match applies, and the last step matches
 *     every call
 */
record CallerDecision(List<Step> steps) {

  /**
   * The result of one access rule for this caller.
   *
   * @param identities the identity patterns, one of which must match; an empty list matches every
   *     call
   * @param denial the denial, or {@code null} if the call is allowed
   */
  record Step(List<CallerPattern> identities, @Nullable AccessDenial denial) {

    boolean matches(@Nullable String identity) {
      for (int i = 0; i < identities.size(); i++) {
        if (matches(identities.get(i), identity)) {
          return true;
        }
      }
      return identities.isEmpty();
    }

    private static boolean matches(CallerPattern pattern, @Nullable String identity) {
      return switch (pattern.kind()) {
        case ANONYMOUS -> identity == null;
        case AUTHENTICATED -> identity != null;
        default -> identity != null && pattern.covers(identity);
      };
    }
  }

  /**
   * Returns the rejection for a call with the given identity, or {@code null} if the call is
   * allowed.
   */
  @Nullable Refusal check(@Nullable String identity) {
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (step.matches(identity)) {
        return step.denial() == null ? null : step.denial().recordDenial();
      }
    }
    return null;
  }
}
