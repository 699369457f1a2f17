package io.actormesh.runtime.state;

import io.actormesh.runtime.state.EntityFunctions.Decided;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Step;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The state of one entity, which only the fold of a successful command may change. The fold can
 * modify it in place, so this class detects what it cannot undo. Not thread-safe.
 */
public final class CheckedState<S> {

  /**
   * The number of mutable values that each command checks. A larger state is checked completely by
   * every nth command, so that the average cost of a command does not grow with the state.
   */
  public static final int VALUES_PER_COMMAND = 4_000;

  /** The limit of a complete check, which ends the traversal of a cyclic state. */
  public static final int MAX_VALUES = 2_000_000;

  private final EntityFunctions<S> functions;
  private final int valuesPerCommand;
  private S state;
  private @Nullable StateFingerprint fingerprint;
  private int commandsUntilComplete;
  private boolean checkedCompletely;
  private boolean outdated;

  public CheckedState(EntityFunctions<S> functions, S state, int valuesPerCommand) {
    this.functions = functions;
    this.state = state;
    this.valuesPerCommand = valuesPerCommand;
  }

  /** Returns the state after the last successful command. */
  public S state() {
    return state;
  }

  /** Returns whether the entity must recover another state from its events before a command. */
  public boolean isOutdated() {
    return outdated;
  }

  /** Gives up the state, because it may differ from the events. */
  public void invalidate() {
    outdated = true;
  }

  /** Returns whether the last command was one of those that may spend time on the whole state. */
  public boolean wasCheckedCompletely() {
    return checkedCompletely;
  }

  /**
   * Decides a command and folds its events. An exception of a function is propagated.
   *
   * @param store returns the events as a recovery would read them
   * @throws IllegalStateException if a function other than the fold has modified the state
   */
  public Step<S> run(
      Handler<S> handler, Function<S, Decided<S>> decide, UnaryOperator<List<?>> store) {
    StateFingerprint before = fingerprintForCommand();
    int limit = Math.max(before.limit(), valuesPerCommand);
    Decided<S> decided = callReadOnly(handler, "decision", decide, state, before);
    if (decided.events().isEmpty()) {
      return finish(handler, decided, state, before);
    }
    List<?> stored = store.apply(decided.events());
    S previous = state;
    try {
      S next = previous;
      for (Object event : stored) {
        next = functions.fold().apply(next, event);
      }
      if (!functions.foldsInPlace().get() && before.hasChanged(previous)) {
        functions.foldsInPlace().set(true);
      }
      return finish(handler, decided, next, StateFingerprint.of(next, limit));
    } catch (Throwable failure) {
      outdated |= !before.isExact() || before.hasChanged(previous);
      throw failure;
    }
  }

  private Step<S> finish(Handler<S> handler, Decided<S> decided, S next, StateFingerprint after) {
    Object reply = callReadOnly(handler, "reply function", decided.reply(), next, after);
    Object message = handler.toMessage(after.isImmutable() ? reply : handler.copyReply(reply));
    functions.emptyState().requireUnshared();
    // A stream reads the state later, so it keeps this instance.
    outdated |= handler.streamsReply() && !after.isImmutable();
    state = next;
    fingerprint = after.isImmutable() || after.limit() == valuesPerCommand ? after : null;
    return new Step<>(decided.events(), next, message);
  }

  private StateFingerprint fingerprintForCommand() {
    StateFingerprint known =
        fingerprint == null ? StateFingerprint.of(state, valuesPerCommand) : fingerprint;
    fingerprint = known;
    checkedCompletely = !known.isTruncated() || --commandsUntilComplete < 0;
    if (!known.isTruncated() || !checkedCompletely) {
      return known;
    }
    StateFingerprint complete = StateFingerprint.of(state, MAX_VALUES);
    commandsUntilComplete = complete.values() / valuesPerCommand;
    return complete;
  }

  /** Calls a function that must not modify the state. */
  private <R> R callReadOnly(
      Handler<S> handler,
      String kind,
      Function<S, R> function,
      S argument,
      StateFingerprint before) {
    if (before.isImmutable()) {
      return function.apply(argument);
    }
    R result;
    try {
      result = function.apply(argument);
    } catch (RuntimeException failure) {
      requireUnchanged(handler, kind, argument, before, failure);
      throw handler.copyError(failure);
    } catch (Throwable failure) {
      requireUnchanged(handler, kind, argument, before, failure);
      throw failure;
    }
    requireUnchanged(handler, kind, argument, before, null);
    return result;
  }

  private void requireUnchanged(
      Handler<S> handler,
      String kind,
      S argument,
      StateFingerprint before,
      @Nullable Throwable cause) {
    if (before.hasChanged(argument)) {
      outdated = true;
      throw new IllegalStateException(
          "The "
              + kind
              + " for "
              + handler.name()
              + " of service "
              + functions.service()
              + " has modified the state (expected: only the fold changes it). Return an event for"
              + " the change, or work on a copy",
          cause);
    }
  }
}
