package io.actormesh.runtime.state;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Provides the fingerprints of one entity's state at a bounded average cost. Most commands check
 * only the outline of a large state, so this class also tracks whether a modification could have
 * been missed. Not thread-safe.
 */
final class StateWatch {

  /** The number of values up to which every command checks the whole state. */
  static final int SMALL_VALUES = 256;

  /** The average number of values that the complete checks of a large state cost per command. */
  static final int VALUES_PER_COMMAND = 16;

  /** The number of complete checks with which each function starts on a large state. */
  private static final int FIRST_CHECKS = 8;

  private final StateLayout layout;
  private final boolean checksEveryCommand;

  /** The fingerprint of the whole state, or null if a write has not renewed it. */
  private @Nullable StateFingerprint complete;

  private @Nullable StateFingerprint outline;

  /** The number of complete checks that each function is still due. */
  private @Nullable Map<Object, Integer> dueChecks;

  /** The number of values in the last complete fingerprint. */
  private int values;

  private int commandsUntilComplete;
  private boolean missedCommands;
  private boolean verified = true;

  StateWatch(StateLayout layout, boolean checksEveryCommand) {
    this.layout = layout;
    this.checksEveryCommand = checksEveryCommand;
  }

  /** Starts again with a state that only the events have determined. */
  void reset() {
    complete = null;
    outline = null;
    values = 0;
    missedCommands = false;
    verified = true;
  }

  /**
   * Returns the fingerprint with which to check the next call of a function.
   *
   * @param whole whether the call needs a complete one
   */
  StateFingerprint before(Object function, Object state, boolean whole) {
    StateFingerprint known = complete;
    if (known == null && values == 0) {
      known = renew(state);
    }
    if (!isSampled() || whole || isFirstCall(function) || --commandsUntilComplete < 0) {
      commandsUntilComplete = values / VALUES_PER_COMMAND;
      // An earlier fingerprint also reveals the modifications of partially checked reads.
      return known != null ? known : renew(state);
    }
    missedCommands = true;
    if (outline == null) {
      outline = StateFingerprint.outlineOf(layout, state);
    }
    return outline;
  }

  private StateFingerprint renew(Object state) {
    StateFingerprint whole = StateFingerprint.of(layout, state);
    keep(whole);
    return whole;
  }

  private void keep(StateFingerprint whole) {
    complete = whole;
    values = whole.values();
    missedCommands = false;
  }

  /** Returns whether the state is so large that most commands check only its outline. */
  boolean isSampled() {
    return values > SMALL_VALUES && !checksEveryCommand;
  }

  private boolean isFirstCall(Object function) {
    Map<Object, Integer> due = dueChecks();
    int remaining = due.getOrDefault(function, FIRST_CHECKS);
    if (remaining > 0) {
      due.put(function, remaining - 1);
    }
    return remaining > 0;
  }

  private Map<Object, Integer> dueChecks() {
    if (dueChecks == null) {
      dueChecks = new HashMap<>();
    }
    return dueChecks;
  }

  /** Returns the complete fingerprint if a write that checks it keeps the state verified. */
  @Nullable StateFingerprint proof() {
    return verified ? complete : null;
  }

  /** Returns the fingerprint of the state after a fold, with the same extent as the earlier one. */
  StateFingerprint after(StateFingerprint before, Object next) {
    return before.isOutline()
        ? StateFingerprint.outlineOf(layout, next)
        : StateFingerprint.of(layout, next);
  }

  /** Records the fingerprint after a write. */
  void onWritten(StateFingerprint after) {
    if (after.isOutline()) {
      verified = false;
      complete = null;
      outline = after;
    } else {
      outline = null;
      keep(after);
    }
  }

  /** Records that a fingerprint still describes the state. */
  void onUnchanged(StateFingerprint fingerprint) {
    missedCommands &= fingerprint.isOutline();
  }

  /** Returns whether a difference from a fingerprint can stem from an earlier command. */
  boolean spansCommands(StateFingerprint fingerprint) {
    return missedCommands && !fingerprint.isOutline();
  }

  /** Checks all further calls of a function completely, because it has modified the state. */
  void distrust(Object function) {
    dueChecks().put(function, Integer.MAX_VALUE);
  }

  /** Repeats the first checks of all functions, because an unknown one has modified the state. */
  void distrustAll() {
    dueChecks().replaceAll((function, remaining) -> Math.max(remaining, FIRST_CHECKS));
  }

  /** Returns whether only the fold can have changed the state. */
  boolean isVerified() {
    return verified && !missedCommands;
  }
}
