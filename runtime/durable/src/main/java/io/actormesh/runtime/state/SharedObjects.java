package io.actormesh.runtime.state;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The mutable objects that the functions of an entity type put into the states of several keys,
 * such as a constant list. Sharing is harmless until one of them is modified. Thread-safe.
 */
final class SharedObjects {

  private record Shared(String function, Object value, StateFingerprint fingerprint) {}

  private final String service;
  private final List<Shared> shared = new CopyOnWriteArrayList<>();
  private final Set<Object> probed = ConcurrentHashMap.newKeySet();

  SharedObjects(String service) {
    this.service = service;
  }

  /**
   * Records the objects that two results of a function have in common, once for each kind of call.
   * Other threads wait, so that none modifies such an object before it has its fingerprint.
   */
  void probe(String function, Object kind, Supplier<Object> call) {
    if (probed.contains(kind)) {
      return;
    }
    synchronized (this) {
      if (!probed.contains(kind)) {
        try {
          Set<Object> common = StateFingerprint.mutablePartsOf(call.get());
          common.retainAll(StateFingerprint.mutablePartsOf(call.get()));
          for (Object value : common) {
            shared.add(
                new Shared(
                    function, value, StateFingerprint.of(value, CheckedState.VALUES_PER_COMMAND)));
          }
        } catch (RuntimeException | AssertionError notApplicable) {
          // A fold need not accept every event for the empty state.
        }
        probed.add(kind);
      }
    }
  }

  /** Throws an {@link IllegalStateException} if a change of one state has reached the others. */
  void requireUnchanged() {
    for (Shared each : shared) {
      if (each.fingerprint().hasChanged(each.value())) {
        throw new IllegalStateException(
            "The "
                + each.function()
                + " of service "
                + service
                + " returns a shared "
                + each.value().getClass().getSimpleName()
                + ", which has been modified (expected: new objects for each call, or immutable"
                + " ones). Create the state and its collections in the function");
      }
    }
  }
}
