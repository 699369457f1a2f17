package io.actormesh.runtime.workflow;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import java.util.Optional;

/** The limit for the state and the signals of an instance, in their stored form. */
final class SizeLimit {

  /** The default {@code max-payload}, less room for the other fields of a status. */
  static final int MAX_BYTES = 4 * 1024 * 1024 - 16 * 1024;

  private SizeLimit() {}

  /**
   * Checks the size that an instance would have with a state and a signal, and returns that of the
   * state alone.
   *
   * @param signal a signal that is added, or that replaces the earlier one of its step
   * @throws io.actormesh.runtime.failure.TooLarge if the size exceeds the limit
   */
  @CanIgnoreReturnValue
  static int check(
      WorkflowPlan plan, WorkflowInstance instance, Object state, Optional<Received> signal) {
    int stateBytes = plan.sizeOf(state);
    checkSize(plan, instance, stateBytes, signal);
    return stateBytes;
  }

  /** Acts like {@link #check} for a state whose stored size is known. */
  static void checkSize(
      WorkflowPlan plan, WorkflowInstance instance, int stateBytes, Optional<Received> signal) {
    long bytes = stateBytes + signalBytes(instance, signal);
    if (bytes > MAX_BYTES && !isExempt(plan, instance)) {
      // A failure without a service reaches the caller with its own code.
      throw MeshFailure.of(
          FailureDetail.of(
              FailureCode.TOO_LARGE,
              "",
              "",
              ("The state and the signals of the instance would have " + bytes + " bytes")
                  + (" (maximum: " + MAX_BYTES + ", regardless of max-payload).")
                  + " Store large values elsewhere, and keep only their IDs in the workflow"));
    }
  }

  /**
   * Returns whether an instance is too large already, as format 1 permits. It must still finish.
   */
  private static boolean isExempt(WorkflowPlan plan, WorkflowInstance instance) {
    return instance
        .state()
        .filter(
            state ->
                plan.sizeOf(state.value()) + signalBytes(instance, Optional.empty()) > MAX_BYTES)
        .isPresent();
  }

  private static long signalBytes(WorkflowInstance instance, Optional<Received> signal) {
    long bytes = signal.map(it -> it.value().size()).orElse(0);
    for (var stored : instance.signals().entrySet()) {
      if (signal.filter(it -> it.step().equals(stored.getKey())).isEmpty()) {
        bytes += stored.getValue().size();
      }
    }
    return bytes;
  }
}
