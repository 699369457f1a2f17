package io.actormesh.runtime.lane;

import java.util.concurrent.CompletableFuture;

/**
 * A lane of a workflow, a consumer or a subscription. Every name is a lane, so a change can precede
 * the lane's first job. A change is stored in the database and applies to the whole mesh. It does
 * not affect attempts that have started.
 *
 * <p>Each method is safe to repeat, and its future has the status after the change. Thread-safe.
 */
public interface Lane {
  /** Returns the limits and the backlog. */
  CompletableFuture<LaneStatus> status();

  /** Replaces the limits, including the declared rate if the new limits have none. */
  CompletableFuture<LaneStatus> limit(LaneLimits limits);

  /** Restores the limits that the workflow, consumer or subscription declares. */
  CompletableFuture<LaneStatus> resetLimit();

  /** Stops starting attempts. The lane still accepts jobs, which wait. */
  CompletableFuture<LaneStatus> pause();

  /** Ends a pause. */
  CompletableFuture<LaneStatus> resume();
}
