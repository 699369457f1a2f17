package io.actormesh.state.entity;

import io.actormesh.runtime.state.CheckedState;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.time.Timers;
import io.actormesh.state.journal.SnapshotObstacles;
import io.actormesh.state.journal.SnapshotObstacles.Obstacle;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a {@link FunctionEntity} saves a snapshot. It saves none that could differ from a
 * replay of the events. Only the entity's thread uses an instance.
 */
final class SnapshotRule {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotRule.class);

  /** The number of events after which a snapshot is due. */
  static final int SNAPSHOT_EVENTS = 200;

  /** The minimum time between snapshots, each of which delays the replies of a busy entity. */
  private static final long PAUSE_NANOS = 1_000_000_000;

  /** The number of events after which a snapshot is due even during that pause. */
  private static final int MAX_UNSAVED_EVENTS = 5_000;

  private final EntityFunctions<?> functions;
  private final String key;
  private final EventPreparer codec;
  private final SnapshotObstacles obstacles;
  private List<String> ignoredFields = List.of();
  private boolean obstructed;
  private long unsavedEvents;
  private long nextSnapshotNanos = Timers.system().nowNanos();

  SnapshotRule(
      EntityFunctions<?> functions, String key, EventPreparer codec, SnapshotObstacles obstacles) {
    this.functions = functions;
    this.key = key;
    this.codec = codec;
    this.obstacles = obstacles;
  }

  /** Records an event or a snapshot that the recovery has read. */
  void onRecovered(Object value) {
    if (ignoredFields.isEmpty()) {
      ignoredFields = codec.ignoredFieldsOf(value);
    }
  }

  /** Forgets the events before a deletion, which no longer affect the state. */
  void onDeleted() {
    ignoredFields = List.of();
    unsavedEvents = 0;
  }

  void onEvent() {
    unsavedEvents++;
  }

  boolean isDue() {
    return unsavedEvents >= MAX_UNSAVED_EVENTS
        || (unsavedEvents >= SNAPSHOT_EVENTS
            && Timers.system().nowNanos() - nextSnapshotNanos >= 0);
  }

  /** Returns whether to save the state now. */
  boolean trySave(CheckedState<?> state) {
    if (state.isOutdated() || !isDue()) {
      return false;
    }
    if (!state.isVerified() && !obstructed) {
      // The first write after the recovery saves a state that only the events have determined.
      state.requestProof();
      return false;
    }
    unsavedEvents = 0;
    nextSnapshotNanos = Timers.system().nowNanos() + PAUSE_NANOS;
    Optional<Obstacle> obstacle = findObstacle(state.state());
    obstacle.ifPresent(obstacles::report);
    obstructed = obstacle.isPresent();
    return !obstructed && state.isVerified();
  }

  private Optional<Obstacle> findObstacle(Object state) {
    if (!ignoredFields.isEmpty()) {
      return Optional.of(
          obstacle(
              "its recovery has ignored " + String.join(" and ", ignoredFields),
              "After a rollback, no action is needed. If the field was removed permanently, name it"
                  + " in @JsonIgnoreProperties on its type"));
    }
    String fix =
        "Declare a sorted or enum collection with its own type, such as SortedSet or EnumMap, and"
            + " without a comparator. Compute a transient field in the constructor, or on demand";
    try {
      // Two references to one object become two objects, which matters if the fold modifies it.
      Scope scope = functions.foldsInPlace().get() ? Scope.REFERENCES : Scope.FIELDS;
      return StateComparison.difference(
              functions.layouts(), state, codec.copiesOf(state).get(), scope)
          .map(difference -> obstacle("in a restored state, " + difference, fix));
    } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
      // The exception's message can contain application data.
      LOG.debug("Failed to restore the state of entity {} of {}", key, functions.service(), e);
      return Optional.of(
          obstacle("serializing or restoring its state throws " + e.getClass().getName(), fix));
    }
  }

  private Obstacle obstacle(String problem, String fix) {
    return new Obstacle(functions.service(), key, problem, fix);
  }
}
