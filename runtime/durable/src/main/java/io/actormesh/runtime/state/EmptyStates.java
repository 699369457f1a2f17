package io.actormesh.runtime.state;

import static java.util.Objects.requireNonNull;

import java.util.function.Function;

/**
 * Creates the empty states of an entity type, and records the objects that they share. Thread-safe.
 */
public final class EmptyStates<S> implements Function<String, S> {

  private final Function<String, S> function;
  private final SharedObjects shared;

  public EmptyStates(String service, StateLayouts layouts, Function<String, S> function) {
    this.function = function;
    this.shared = new SharedObjects(service, layouts);
  }

  @Override
  public S apply(String key) {
    S state = create(key);
    if (!Immutability.ofClass(state.getClass())) {
      shared.probe("emptyState function", this, () -> create(key));
    }
    return state;
  }

  private S create(String key) {
    return requireNonNull(function.apply(key), "The empty state is null (expected: a state)");
  }

  SharedObjects shared() {
    return shared;
  }
}
