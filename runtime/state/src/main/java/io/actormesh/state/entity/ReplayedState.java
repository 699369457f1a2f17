package io.actormesh.state.entity;

import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A second state of an entity, which is folded from its own copies of the stored events. A test
 * compares it with the entity's state after each write. Only the entity's thread uses an instance.
 */
final class ReplayedState<S> {

  /**
   * The length up to which each check replays the history from its start. That also reveals a fold
   * that depends on the time, but would be too slow for a long history.
   */
  private static final int MAX_REPEATED_EVENTS = 32;

  /** The number of events that may wait for a check. */
  private static final int MAX_PENDING_EVENTS = 10_000;

  private final EntityFunctions<S> functions;
  private final List<Supplier<Object>> events = new ArrayList<>();
  private Supplier<S> start;
  private boolean repeats = true;

  /**
   * Creates the state before the first replayed event.
   *
   * @param start returns a new copy of the empty state or of the snapshot for each call
   */
  ReplayedState(EntityFunctions<S> functions, Supplier<S> start) {
    this.functions = functions;
    this.start = start;
  }

  void add(Supplier<Object> event) {
    events.add(event);
    if (events.size() > MAX_PENDING_EVENTS) {
      var unused = replay();
    }
  }

  private S replay() {
    S replayed = start.get();
    for (Supplier<Object> event : events) {
      replayed = functions.replay(replayed, event.get());
    }
    repeats &= events.size() <= MAX_REPEATED_EVENTS;
    if (!repeats) {
      S reached = replayed;
      start = () -> reached;
      events.clear();
    }
    return replayed;
  }

  /** Describes the problem if the events do not yield the given state. */
  Optional<String> difference(S state) {
    return StateComparison.difference(
            functions.layouts(), replay(), state, StateComparison.Scope.STORED)
        .map(
            difference ->
                "The fold or the emptyState function of service "
                    + functions.service()
                    + " yields another state in a replay: "
                    + difference
                    + " (expected: deterministic functions). Let the decision put times, random values and"
                    + " other inputs into the event");
  }
}
