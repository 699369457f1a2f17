package io.actormesh.runtime.state;

import io.actormesh.runtime.state.EntityFunctions.Decided;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Step;
import io.actormesh.runtime.state.StateComparison.Scope;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one entity, which only the fold of a successful command may change. The fold can
 * modify it in place, so this class detects the changes that require a recovery. Not thread-safe.
 */
public final class CheckedState<S> {

  private final EntityFunctions<S> functions;
  private final StateWatch watch;
  private final Consumer<String> onLateFinding;
  private S state;
  private boolean expensive;
  private boolean outdated;

  /** Whether the state is outdated only because the checks could have missed a modification. */
  private boolean unproven;

  /** Creates a state that every command checks completely, as in a test. */
  public CheckedState(EntityFunctions<S> functions, S state) {
    this(functions, state, true, problem -> {});
  }

  /**
   * Creates a state.
   *
   * @param checksEveryCommand false to give the checks of a large state a fixed share of the time
   * @param onLateFinding receives a modification that is found after its command has succeeded. The
   *     text contains no values.
   */
  public CheckedState(
      EntityFunctions<S> functions,
      S state,
      boolean checksEveryCommand,
      Consumer<String> onLateFinding) {
    this.functions = functions;
    this.state = state;
    this.watch = new StateWatch(functions.layouts().any, checksEveryCommand);
    this.onLateFinding = onLateFinding;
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
    watch.reset();
  }

  /** Gives up the state, because it may differ from the events. */
  public void invalidate() {
    outdated = true;
  }

  /** Gives up a state that is not {@linkplain #isVerified verified}, until a recovery checks it. */
  public void requestProof() {
    outdated = true;
    unproven = true;
  }

  /**
   * Replaces an outdated state with the one that its events yield.
   *
   * @param sameEvents whether the recovery has ended at the last event of the outdated state
   */
  public void onRecovered(S recovered, boolean sameEvents) {
    if (unproven && sameEvents) {
      StateComparison.difference(functions.layouts(), recovered, state, Scope.STORED)
          .ifPresent(this::onMissed);
    }
    reset(recovered);
    outdated = false;
    unproven = false;
  }

  private void onMissed(String difference) {
    watch.distrustAll();
    onLateFinding.accept(difference);
  }

  /** Returns whether the last command has checked the whole of a large state. */
  public boolean wasExpensive() {
    return expensive;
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
    // Only a complete check can prove a state immutable, which saves a stream the recovery.
    StateFingerprint before = watch.before(handler, state, handler.streamsReply());
    expensive = watch.isSampled() && !before.isOutline();
    Decided<S> decided = call(handler, "decision", decide, state, before);
    if (decided.events().isEmpty()) {
      // One check covers both functions of a read.
      return finish(handler, "decision", decided, state, before);
    }
    requireUnchanged(handler, "decision", state, before, null);
    StateFingerprint proof = before.isOutline() ? watch.proof() : null;
    if (proof != null && needsSnapshot.getAsBoolean()) {
      expensive = true;
      requireUnchanged(handler, "decision", state, proof, null);
      before = proof;
    }
    return write(handler, decided, store.apply(decided.events()), before, key);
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
      StateFingerprint after = watch.after(before, next);
      if (before.isImmutable()) {
        probeFold(after, decided, events, key);
      }
      Step<S> step = finish(handler, "reply function", decided, next, after);
      watch.onWritten(after);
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
                return copy == event && !Immutability.ofClass(copy.getClass())
                    ? empty
                    : functions.fold().apply(empty, copy);
              });
    }
  }

  private Step<S> finish(
      Handler<S> handler, String kind, Decided<S> decided, S next, StateFingerprint after) {
    Object reply = call(handler, kind, decided.reply(), next, after);
    requireUnchanged(handler, kind, next, after, null);
    Object message = handler.toMessage(after.isImmutable() ? reply : handler.copyReply(reply));
    functions.emptyState().shared().requireUnchanged();
    // A stream reads the state later, so it keeps this instance.
    outdated |= handler.streamsReply() && !after.isImmutable();
    state = next;
    return new Step<>(decided.events(), next, message, decided.ending());
  }

  /** Calls a function that must not modify the state, and checks the state if it throws. */
  private <R> R call(
      Handler<S> handler,
      String kind,
      Function<S, R> function,
      S argument,
      StateFingerprint before) {
    if (before.isImmutable()) {
      return function.apply(argument);
    }
    try {
      return function.apply(argument);
    } catch (RuntimeException failure) {
      requireUnchanged(handler, kind, argument, before, failure);
      throw handler.copyError(failure);
    } catch (Throwable failure) {
      requireUnchanged(handler, kind, argument, before, failure);
      throw failure;
    }
  }

  private void requireUnchanged(
      Handler<S> handler,
      String kind,
      S argument,
      StateFingerprint before,
      @Nullable Throwable cause) {
    if (!before.hasChangedExceptCaches(argument)) {
      watch.onUnchanged(before);
      return;
    }
    boolean late = watch.spansCommands(before);
    if (late) {
      onMissed("it has changed without an event");
    } else {
      watch.distrust(handler);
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
            + (late ? ". In a state of this size, the cause can also be an earlier read" : "");
    outdated = true;
    throw new IllegalStateException(problem, cause);
  }
}
