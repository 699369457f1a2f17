package io.actormesh.runtime.state;

import java.util.IdentityHashMap;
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
  private final StateLayouts layouts;
  private final List<Shared> shared = new CopyOnWriteArrayList<>();
  private final Set<Object> probed = ConcurrentHashMap.newKeySet();

  SharedObjects(String service, StateLayouts layouts) {
    this.service = service;
    this.layouts = layouts;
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
          IdentityHashMap<Object, StateLayout> common =
              StateFingerprint.mutablePartsOf(layouts.any, call.get());
          common
              .keySet()
              .retainAll(StateFingerprint.mutablePartsOf(layouts.any, call.get()).keySet());
          common.forEach(
              (value, layout) ->
                  shared.add(new Shared(function, value, fingerprint(layout, value))));
        } catch (RuntimeException | AssertionError notApplicable) {
          // A fold need not accept every event for the empty state.
        }
        probed.add(kind);
      }
    }
  }

  private static StateFingerprint fingerprint(StateLayout layout, Object value) {
    StateFingerprint whole = StateFingerprint.of(layout, value);
    return whole.values() <= StateWatch.SMALL_VALUES
        ? whole
        : StateFingerprint.outlineOf(layout, value);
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
