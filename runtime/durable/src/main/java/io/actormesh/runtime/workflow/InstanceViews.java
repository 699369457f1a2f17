package io.actormesh.runtime.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Attempts;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspection;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import java.util.List;
import java.util.Optional;

/** Describes the instances of a workflow with the current names of their steps. */
public record InstanceViews(WorkflowPlan plan) {

  // Together, these limits keep an operator's reply below Artery's frame size of 256 KiB.
  private static final int MAX_STATE_CHARS = 40_000;
  private static final int MAX_HISTORY_BYTES = 90_000;

  /** The serialized size of a history entry without its step and its detail. */
  private static final int ENTRY_BYTES = 150;

  private static final String UNKNOWN_OUTCOME =
      ". The step may have taken effect, so nothing is compensated before its outcome is known."
          + " Retry the instance, or ask an operator to resolve the step";

  public Optional<InstanceStatus> status(String id, WorkflowInstance instance) {
    Position position = instance.position();
    Optional<String> step = position.task().map(task -> plan.nameOf(task.step()));
    return instance
        .state()
        .map(
            state ->
                new InstanceStatus(
                    id,
                    position.phase(),
                    step,
                    reasonOf(instance),
                    state,
                    plan.laneOf(instance.lane()),
                    instance
                        .failures()
                        .map(it -> new Attempts(it.count(), it.error(), it.next()))));
  }

  /**
   * Describes an instance for an operator. The size of the result is bounded.
   *
   * @param brief whether to omit the state, the history and all tasks after the current one
   */
  public Optional<Inspection> inspect(WorkflowInstance instance, boolean brief) {
    Position position = instance.position();
    List<HistoryEntry> history = brief ? List.of() : latest(instance.history());
    return instance
        .state()
        .map(
            state ->
                new Inspection(
                    position.phase(),
                    position.turn(),
                    position.since(),
                    Move.isWaiting(plan, instance),
                    position.deadline(),
                    position.task().filter(task -> plan.workOf(task.step()) == null).isPresent(),
                    reasonOf(instance),
                    position.todo().stream()
                        .limit(brief ? 1 : Long.MAX_VALUE)
                        .map(this::renamed)
                        .toList(),
                    history.stream().map(this::renamed).toList(),
                    instance.history().size() - history.size(),
                    brief ? "" : shortened(plan.toJson(state.value())),
                    plan.laneOf(instance.lane()),
                    instance
                        .failures()
                        .map(it -> new Attempts(it.count(), lastError(instance), it.next()))));
  }

  private static String lastError(WorkflowInstance instance) {
    return instance.history().stream()
        .filter(entry -> entry.outcome() == Outcome.FAILED)
        .map(HistoryEntry::detail)
        .reduce("", (earlier, later) -> later);
  }

  private List<HistoryEntry> latest(List<HistoryEntry> history) {
    int first = history.size();
    for (int bytes = 0; first > 0; first--) {
      HistoryEntry entry = history.get(first - 1);
      bytes += ENTRY_BYTES + plan.nameOf(entry.task().step()).length();
      bytes += entry.detail().getBytes(UTF_8).length;
      if (bytes > MAX_HISTORY_BYTES) {
        break;
      }
    }
    return history.subList(first, history.size());
  }

  /** Returns the JSON text of a state, or a JSON string with a notice if it is too long. */
  private static String shortened(String json) {
    return json.length() <= MAX_STATE_CHARS
        ? json
        : ("\"The state has " + json.length() + " characters (maximum: " + MAX_STATE_CHARS + ").")
            + " Request the instance's status to read it.\"";
  }

  private static Optional<String> reasonOf(WorkflowInstance instance) {
    Optional<String> canceled = instance.cancellation().map(text -> "canceled: " + text);
    return switch (instance.position().phase()) {
      case RUNNING -> canceled;
      case FAILED -> canceled.map(text -> text + UNKNOWN_OUTCOME);
      default -> Optional.of(instance.position().reason()).filter(text -> !text.isEmpty());
    };
  }

  private Task renamed(Task task) {
    return new Task(plan.nameOf(task.step()), task.kind());
  }

  private HistoryEntry renamed(HistoryEntry entry) {
    return new HistoryEntry(
        renamed(entry.task()), entry.outcome(), entry.from(), entry.to(), entry.detail());
  }
}
