package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.StoredEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The events of one attempt, which are deserialized at most once, and their lane. Not thread-safe.
 */
final class DecodedEvents {
  private final Task.Deliver task;
  private final Function<StoredEvent, List<Object>> decoder;
  private final LaneSettings lanes;
  private @Nullable List<Object> first;
  private @Nullable Throwable failure;

  DecodedEvents(
      Task.Deliver task, Function<StoredEvent, List<Object>> decoder, LaneSettings lanes) {
    this.task = task;
    this.decoder = decoder;
    this.lanes = lanes;
  }

  /**
   * Returns the lane that the first event needs, or null if it needs none or has a {@link
   * #failure}.
   */
  @Nullable String lane() {
    if (lanes.equals(LaneSettings.NONE)) {
      return null;
    }
    try {
      first = decoder.apply(task.events().get(0));
      return laneOf(first);
    } catch (Throwable e) {
      failure = e;
      return null;
    }
  }

  /** Returns the reason why {@link #lane} has failed, or null. It must fail the attempt. */
  @Nullable Throwable failure() {
    return failure;
  }

  /** Returns whether the key's next event is known to need the lane of this attempt. */
  boolean keepsLane() {
    Task.InLane current = task.inLane();
    if (current == null || current.next() == null) {
      return false;
    }
    try {
      return current.lane().equals(laneOf(decoder.apply(current.next())));
    } catch (Throwable e) {
      // The key's node reports this failure when it reaches the event.
      return false;
    }
  }

  private @Nullable String laneOf(List<Object> values) {
    for (Object value : values) {
      String lane =
          value == DeletionMarker.DELETED ? null : lanes.selector().laneOf(task.key(), value);
      if (lane != null) {
        Optional<String> problem = LaneNames.problem(lane);
        if (problem.isPresent()) {
          throw new IllegalArgumentException(
              "The key has an invalid lane: "
                  + problem.get()
                  + ". Change the separator of withLanes, or skip the key's events");
        }
        return lane;
      }
    }
    return null;
  }

  /** Returns the values of one of the attempt's events. */
  List<Object> valuesOf(StoredEvent event) {
    return first != null && event.equals(task.events().get(0)) ? first : decoder.apply(event);
  }
}
