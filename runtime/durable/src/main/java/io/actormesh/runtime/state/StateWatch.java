package io.actormesh.runtime.state;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Provides the fingerprints of one entity's state at a bounded average cost. Most commands check
 * only a part of a large state, so this class also tracks whether a modification could have been
 * missed. Not thread-safe.
 */
final class StateWatch {

  /** The number of complete checks with which each function starts on a large state. */
  private static final int FIRST_CHECKS = 8;

  private final int valuesPerCommand;

  /** The fingerprint within the usual limit, or null if it has not been computed. */
  private @Nullable StateFingerprint usual;

  /** The complete fingerprint of a large state, or null if a write has not renewed it. */
  private @Nullable StateFingerprint complete;

  private @Nullable Map<Object, Integer> checksByFunction;
  private int commandsUntilComplete;
  private boolean verified = true;

  StateWatch(int valuesPerCommand) {
    this.valuesPerCommand = valuesPerCommand;
  }

  /** Returns the fingerprint with which to check the next call of a function. */
  StateFingerprint before(Object function, Object state) {
    StateFingerprint known = usual == null ? StateFingerprint.of(state, valuesPerCommand) : usual;
    usual = known;
    if (!known.isTruncated()) {
      return known;
    }
    if (checksByFunction == null) {
      checksByFunction = new HashMap<>();
    }
    boolean first =
        checksByFunction.merge(function, 1, (n, one) -> Math.min(n, FIRST_CHECKS) + 1)
            <= FIRST_CHECKS;
    if (!first && --commandsUntilComplete >= 0) {
      return known;
    }
    // An earlier fingerprint also reveals the modifications of partially checked reads.
    StateFingerprint whole =
        complete == null ? StateFingerprint.of(state, CheckedState.MAX_VALUES) : complete;
    complete = whole;
    commandsUntilComplete = whole.values() / valuesPerCommand;
    return whole;
  }

  /** Returns the complete fingerprint if a write that checks it keeps the state verified. */
  @Nullable StateFingerprint proof() {
    return verified ? complete : null;
  }

  /** Records the fingerprint after a write. */
  void onWritten(StateFingerprint before, StateFingerprint after) {
    boolean whole = after.limit() > valuesPerCommand;
    verified &= isComplete(before) && isComplete(after);
    usual = whole ? null : after;
    complete = whole && after.values() > valuesPerCommand ? after : null;
  }

  static boolean isComplete(StateFingerprint fingerprint) {
    return !fingerprint.isTruncated() || fingerprint.limit() == CheckedState.MAX_VALUES;
  }

  /** Returns whether only the fold can have changed the state up to the last write. */
  boolean isVerified() {
    return verified;
  }
}
