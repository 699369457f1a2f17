package io.actormesh.runtime.access;

import io.actormesh.runtime.link.Refusal;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The precomputed access decision for one caller and operation. The calls of one caller can differ
 * only in their authenticated identity, so only the identity is checked per call.
 *
 * @param position the position of the first rule that matches the caller with any identity
 * @param denial the result if no earlier rule matches the identity, or null if the call is allowed
 * @param denialOfRule returns the result of an earlier rule by its position
 */
record CallerDecision(
    int position,
    @Nullable AccessDenial denial,
    IdentityIndex identities,
    IntFunction<@Nullable AccessDenial> denialOfRule) {

  /**
   * Returns the rejection for a call with the given identity, or {@code null} if the call is
   * allowed.
   */
  @Nullable Refusal check(@Nullable String identity) {
    int first = identities.first(identity);
    AccessDenial result = first < position ? denialOfRule.apply(first) : denial;
    return result == null ? null : result.recordDenial();
  }
}
