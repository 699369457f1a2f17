package io.actormesh.runtime.state;

import static java.util.Objects.requireNonNull;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the empty states of an entity type, and detects a mutable object that they share. It
 * keeps one empty state that no function receives, which can change only through such an object.
 * Thread-safe.
 */
public final class EmptyStates<S> implements Function<String, S> {

  private record Witness(Object state, StateFingerprint fingerprint) {}

  private final String service;
  private final Function<String, S> function;
  private volatile @Nullable Witness witness;

  public EmptyStates(String service, Function<String, S> function) {
    this.service = service;
    this.function = function;
  }

  @Override
  public S apply(String key) {
    if (witness == null) {
      createWitness(key);
    }
    return create(key);
  }

  private synchronized void createWitness(String key) {
    if (witness == null) {
      S state = create(key);
      witness = new Witness(state, StateFingerprint.of(state, CheckedState.VALUES_PER_COMMAND));
    }
  }

  private S create(String key) {
    return requireNonNull(function.apply(key), "The empty state is null (expected: a state)");
  }

  /** Throws an {@link IllegalStateException} if a change of one state has reached the others. */
  void requireUnshared() {
    Witness current = witness;
    if (current != null && current.fingerprint().hasChanged(current.state())) {
      throw new IllegalStateException(
          "The emptyState function of service "
              + service
              + " returns a shared object, which has been modified (expected: a new state for each"
              + " call, or an immutable one). Create the state and its collections in the function");
    }
  }
}
