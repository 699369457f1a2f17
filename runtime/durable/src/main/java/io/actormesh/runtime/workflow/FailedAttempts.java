package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.FailedCall;
import io.actormesh.runtime.replay.RefusedReuse;
import io.actormesh.runtime.replay.RetryState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The failed attempts of an instance's current task, as its moves store them. The names of all
 * components are stored.
 *
 * @param firstTurn the turn of the first attempt. All later turns belong to the same task
 * @param count the number of the last failed attempt
 * @param scheduled the number of failures since the schedule has started
 * @param error the last error, as callers see it
 * @param next the time of the next attempt, or empty if it is due or the instance has failed
 */
public record FailedAttempts(
    long firstTurn, int count, int scheduled, String error, Optional<Instant> next, Facts facts) {

  /**
   * The part of the {@link RetryState} that must outlast the pending row of a turn.
   *
   * @param deliveries the number of failed deliveries, including those that did not run the action
   */
  public record Facts(
      EarlierAttempts earlier,
      long effectCall,
      int deliveries,
      Optional<FailedCall> call,
      List<RefusedReuse> reuses) {}

  /**
   * Returns the failures once the next attempt is due.
   *
   * @param restart whether the schedule starts again
   */
  FailedAttempts due(boolean restart) {
    return new FailedAttempts(
        firstTurn, count, restart ? 0 : scheduled, error, Optional.empty(), facts);
  }
}
