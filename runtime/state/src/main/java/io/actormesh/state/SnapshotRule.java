package io.actormesh.state;

import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.time.Timers;
import io.actormesh.state.SnapshotObstacles.Obstacle;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a {@link FunctionEntity} saves a snapshot. It saves none that could differ from a
 * replay of the events. Only the entity's thread uses an instance.
 */
final class SnapshotRule {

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

  void onEvent() {
    unsavedEvents++;
  }

  /** Returns whether to save the state now. */
  boolean trySave(Object state) {
    if (unsavedEvents < SNAPSHOT_EVENTS) {
      return false;
    }
    long now = Timers.system().nowNanos();
    if (now - nextSnapshotNanos < 0 && unsavedEvents < MAX_UNSAVED_EVENTS) {
      return false;
    }
    unsavedEvents = 0;
    nextSnapshotNanos = now + PAUSE_NANOS;
    Optional<Obstacle> obstacle = findObstacle(state);
    obstacle.ifPresent(obstacles::report);
    return obstacle.isEmpty();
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
        "Keep only stored fields and standard collections in the state. Declare a sorted collection"
            + " as SortedSet or SortedMap, and compute an index in the constructor";
    try {
      // Two references to one object become two objects, which matters if the fold modifies it.
      Scope scope = functions.foldsInPlace().get() ? Scope.REFERENCES : Scope.FIELDS;
      return StateComparison.difference(state, codec.copiesOf(state).get(), scope)
          .map(difference -> obstacle("in a restored state, " + difference, fix));
    } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
      return Optional.of(obstacle("its state cannot be restored (" + e + ")", fix));
    }
  }

  private Obstacle obstacle(String problem, String fix) {
    return new Obstacle(functions.service(), key, problem, fix);
  }
}
