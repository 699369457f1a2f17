package io.actormesh.runtime.state;

import io.actormesh.runtime.state.EntityFunctions.Decided;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Step;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one entity, which only the fold of a successful command may change. The fold can
 * modify it in place, so this class detects the changes that require a recovery. Not thread-safe.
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
  private StateWatch watch;
  private boolean checkedCompletely;
  private boolean large;
  private boolean outdated;

  public CheckedState(EntityFunctions<S> functions, S state, int valuesPerCommand) {
    this.functions = functions;
    this.state = state;
    this.valuesPerCommand = valuesPerCommand;
    this.watch = new StateWatch(valuesPerCommand);
  }

  /** Returns the state after the last successful command. */
  public S state() {
    return state;
  }

  /** Returns whether the entity must recover another state from its events before a command. */
  public boolean isOutdated() {
    return outdated;
  }

  /** Replaces the state after a deletion. */
  public void reset(S empty) {
    state = empty;
    watch = new StateWatch(valuesPerCommand);
  }

  /** Gives up the state, because it may differ from the events. */
  public void invalidate() {
    outdated = true;
  }

  /** Returns whether the last command has checked the whole state. */
  public boolean wasCheckedCompletely() {
    return checkedCompletely;
  }

  /** Returns whether the last command has checked the whole of a large state. */
  public boolean wasExpensive() {
    return checkedCompletely && large;
  }

  /**
   * Returns whether no modification can have been missed, so that the state may become a snapshot.
   */
  public boolean isVerified() {
    return watch.isVerified();
  }

  /**
   * Decides a command and folds its events. An exception of a function is propagated.
   *
   * @param store returns a source of each event as a recovery would read it
   * @param needsSnapshot whether a write should keep a large state {@linkplain #isVerified
   *     verified}
   * @param key the key, or null in a unit test
   * @throws IllegalStateException if a function other than the fold has modified the state
   */
  public Step<S> run(
      Handler<S> handler,
      Function<S, Decided<S>> decide,
      Function<List<?>, List<Supplier<Object>>> store,
      BooleanSupplier needsSnapshot,
      @Nullable String key) {
    StateFingerprint before = watch.before(handler, state);
    onChecking(before);
    Decided<S> decided = callReadOnly(handler, "decision", decide, state, before);
    if (decided.events().isEmpty()) {
      return finish(handler, decided, state, before);
    }
    StateFingerprint proof = checkedCompletely ? null : watch.proof();
    if (proof != null && needsSnapshot.getAsBoolean()) {
      onChecking(proof);
      requireUnchanged(handler, "decision", state, proof, null);
      before = proof;
    }
    return write(handler, decided, store.apply(decided.events()), before, key);
  }

  private void onChecking(StateFingerprint fingerprint) {
    checkedCompletely = StateWatch.isComplete(fingerprint);
    large = fingerprint.values() > valuesPerCommand;
  }

  private Step<S> write(
      Handler<S> handler,
      Decided<S> decided,
      List<Supplier<Object>> events,
      StateFingerprint before,
      @Nullable String key) {
    S previous = state;
    try {
      S next = previous;
      probeFold(before, decided, events, key);
      for (Supplier<Object> event : events) {
        next = functions.fold().apply(next, event.get());
      }
      if (!functions.foldsInPlace().get() && before.hasChanged(previous)) {
        functions.foldsInPlace().set(true);
      }
      StateFingerprint after =
          StateFingerprint.of(next, Math.max(before.limit(), valuesPerCommand));
      if (before.isImmutable()) {
        probeFold(after, decided, events, key);
      }
      Step<S> step = finish(handler, decided, next, after);
      watch.onWritten(before, after);
      return step;
    } catch (Throwable failure) {
      outdated |= !before.isExact() || before.hasChanged(previous);
      throw failure;
    }
  }

  /** Finds the constants that the fold puts into a mutable state. */
  @SuppressWarnings("ReferenceEquality") // An event without a serializer has no copies.
  private void probeFold(
      StateFingerprint current,
      Decided<S> decided,
      List<Supplier<Object>> events,
      @Nullable String key) {
    if (key == null || current.isImmutable()) {
      return;
    }
    for (int i = 0; i < events.size(); i++) {
      Object event = decided.events().get(i);
      Supplier<Object> copies = events.get(i);
      functions
          .emptyState()
          .shared()
          .probe(
              "fold",
              event instanceof Enum ? event : event.getClass(),
              () -> {
                S empty = functions.emptyState().apply(key);
                Object copy = copies.get();
                return copy == event && !StateLayout.of(copy.getClass()).immutable
                    ? empty
                    : functions.fold().apply(empty, copy);
              });
    }
  }

  private Step<S> finish(Handler<S> handler, Decided<S> decided, S next, StateFingerprint after) {
    Object reply = callReadOnly(handler, "reply function", decided.reply(), next, after);
    Object message = handler.toMessage(after.isImmutable() ? reply : handler.copyReply(reply));
    functions.emptyState().shared().requireUnchanged();
    // A stream reads the state later, so it keeps this instance.
    outdated |= handler.streamsReply() && !after.isImmutable();
    state = next;
    return new Step<>(decided.events(), next, message, decided.ending());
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
    if (!before.hasChangedExceptCaches(argument)) {
      return;
    }
    String problem =
        "The "
            + kind
            + " for "
            + handler.name()
            + " of service "
            + functions.service()
            + " has modified the state (expected: only the fold changes it). Return an event for"
            + " the change, or work on a copy"
            + (large ? ". In a state of this size, the cause can also be an earlier read" : "");
    outdated = true;
    throw new IllegalStateException(problem, cause);
  }
}
