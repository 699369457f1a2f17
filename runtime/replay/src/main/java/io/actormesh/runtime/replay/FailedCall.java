package io.actormesh.runtime.replay;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The call of a handler that has caused or directly preceded the failure of an attempt.
 *
 * @param id the call's {@link ScopedCall#id}
 * @param caused whether the handler has failed with the call's rejection, without acting on it
 * @param rejection the hashes of the clauses of that rejection. They are stored, so their
 *     computation must not change
 */
public record FailedCall(int id, boolean caused, List<Integer> rejection) {
  public static final int MAX_CLAUSES = 32;

  /** The number of clauses that identify a rejection. */
  private static final int COMPARED_CLAUSES = 4;

  private static final Pattern PUNCTUATION = Pattern.compile("[\\p{Punct}\\p{Cc}]+");

  public FailedCall {
    rejection = List.copyOf(rejection);
  }

  /** Returns a call that has only preceded the failure. */
  public static FailedCall preceding(int id) {
    return new FailedCall(id, false, List.of());
  }

  /** Returns a call that has caused the failure with the given rejection. */
  public static FailedCall causing(int id, String rejection) {
    return new FailedCall(id, true, clausesOf(rejection).distinct().limit(MAX_CLAUSES).toList());
  }

  /**
   * Returns whether the call has received the given rejection. A service that passes a rejection on
   * may add clauses to it, as in "Checkout failed: insufficient funds".
   */
  boolean hasReceived(String text) {
    return caused && clausesOf(text).limit(COMPARED_CLAUSES).allMatch(rejection::contains);
  }

  private static Stream<Integer> clausesOf(String text) {
    return PUNCTUATION
        .splitAsStream(text)
        .map(String::strip)
        .filter(clause -> !clause.isEmpty())
        .map(DerivedIds::shortHash);
  }
}
