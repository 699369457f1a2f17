package io.actormesh.runtime.view;

import io.actormesh.runtime.events.Event;
import java.util.Optional;
import java.util.function.BiFunction;

/** The function that a view applies to the events of one type. */
record Fold<R, E>(Class<E> type, BiFunction<Optional<R>, Event<E>, Optional<R>> function) {

  @SuppressWarnings("OptionalAssignedToNull") // The application's function may return null.
  Optional<R> apply(Optional<R> row, Event<Object> event) {
    Optional<R> result = function.apply(row, event.as(type));
    if (result == null) {
      throw new IllegalStateException(
          "The fold for "
              + type.getSimpleName()
              + " returned null (expected: the new row, or Optional.empty() to delete the row)");
    }
    return result;
  }
}
