package io.actormesh.runtime.workflow;

import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;

/** The result of merging a signal into a copy of a state. */
sealed interface Merge {

  record Merged(StateValue state, int bytes) implements Merge {}

  /** A rejection of the signal's content, which starts the compensation. */
  record Rejected(String reason) implements Merge {}

  /** Any other exception of the function, or a result that cannot be stored. */
  record Failed(RuntimeException cause) implements Merge {}

  /**
   * Runs the function of a wait.
   *
   * @param received the signal that the same event stores, if any
   */
  static Merge attempt(
      WorkflowPlan plan,
      WorkflowInstance instance,
      Wait wait,
      Object state,
      Object signal,
      Optional<Received> received) {
    try {
      Object merged = wait.merge().apply(plan.copy(state), signal);
      return new Merged(new StateValue(merged), SizeLimit.check(plan, instance, merged, received));
    } catch (StatusReply.ErrorMessage rejection) {
      return new Rejected(String.valueOf(rejection.getMessage()));
    } catch (RuntimeException failure) {
      return new Failed(failure);
    } catch (LinkageError | AssertionError | StackOverflowError error) {
      return new Failed(new IllegalStateException(error));
    }
  }
}
