package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Outcome;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An attempt from its claim until its outcome is stored. Not thread-safe. */
final class ClaimedAttempt {
  /** The slot of an attempt in its lane and on this node. */
  record Seat(LaneState lane, LaneSlots.Slot slot) {}

  /** The seat, or null for a review, which has no turn. */
  final @Nullable Seat seat;

  /** The time at which the claim was requested, in milliseconds. */
  final long requestedAt;

  /** The latest claim, which replaces an expired one if the application clock jumps. */
  Claim claim;

  Task.@Nullable Deliver task;
  long startedAt;

  /** The size of the event if it is large, and otherwise 0. */
  long bytes;

  /** Whether the attempt has timed out and still blocks its thread. */
  boolean blocked;

  /** Creates the outcome from the latest claim. It is null until the attempt has ended. */
  @Nullable Function<Claim, Outcome> outcome;

  ClaimedAttempt(Claim claim, @Nullable Seat seat, long requestedAt) {
    this.claim = claim;
    this.seat = seat;
    this.requestedAt = requestedAt;
  }

  String key() {
    return claim.pending().key();
  }

  /** Returns whether another claim of the same key is for the same event. */
  boolean hasEventOf(Claim other) {
    return other.pending().first() == claim.pending().first()
        && other.pending().since().equals(claim.pending().since());
  }
}
