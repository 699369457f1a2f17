package io.actormesh.runtime.events.admin;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a workflow as an operator sees it. The component names are part of the wire
 * format.
 *
 * @param phase the name of the phase, or {@code UNKNOWN} if the instance did not reply
 * @param step the current step, or an empty string if there is none
 * @param since the time at which the instance reached the step or finished, if it is known
 * @param attempts the number of failed attempts of the step
 * @param nextAttempt the time of the next attempt, or null unless the step is failing
 * @param due the end of the current wait or delay, or null for other steps
 * @param details the details, or null in a list
 * @param scheduled whether the next attempt follows the step's schedule, and not a backoff
 * @param lane the lane, or null if the workflow has none or the instance did not reply
 * @param lanePaused whether the instance's lane is paused
 */
public record WorkflowReport(
    String id,
    String phase,
    String step,
    @Nullable Instant since,
    int attempts,
    String error,
    @Nullable Instant nextAttempt,
    @Nullable Instant due,
    boolean stuck,
    @Nullable Details details,
    boolean scheduled,
    @Nullable String lane,
    boolean lanePaused) {

  /**
   * The history and the state of an instance.
   *
   * @param state the application's state as JSON text
   */
  public record Details(String reason, List<Entry> history, List<String> remaining, String state) {}

  /** An entry of the history, which lasted from {@code since} to {@code time}. */
  public record Entry(
      Instant since, Instant time, String step, String kind, String outcome, String detail) {}
}
