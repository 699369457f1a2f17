package io.actormesh.runtime.workflow;

import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspection;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import java.util.Optional;

/** Describes the instances of a workflow with the current names of their steps. */
public record InstanceViews(WorkflowPlan plan) {

  public Optional<InstanceStatus> status(String id, WorkflowInstance instance) {
    Position position = instance.position();
    Optional<String> step = position.task().map(task -> plan.nameOf(task.step()));
    return instance
        .state()
        .map(state -> new InstanceStatus(id, position.phase(), step, reasonOf(instance), state));
  }

  public Optional<Inspection> inspect(WorkflowInstance instance) {
    Position position = instance.position();
    return instance
        .state()
        .map(
            state ->
                new Inspection(
                    position.phase(),
                    position.turn(),
                    position.since(),
                    Move.isWaiting(plan, instance),
                    position.task().filter(task -> plan.workOf(task.step()) == null).isPresent(),
                    reasonOf(instance),
                    position.todo().stream().map(this::renamed).toList(),
                    instance.history().stream().map(this::renamed).toList(),
                    plan.toJson(state.value())));
  }

  private static Optional<String> reasonOf(WorkflowInstance instance) {
    return instance.position().phase() == Phase.RUNNING
        ? instance.cancellation().map(text -> "canceled: " + text)
        : Optional.of(instance.position().reason()).filter(text -> !text.isEmpty());
  }

  private Task renamed(Task task) {
    return new Task(plan.nameOf(task.step()), task.kind());
  }

  private HistoryEntry renamed(HistoryEntry entry) {
    return new HistoryEntry(
        renamed(entry.task()), entry.outcome(), entry.from(), entry.to(), entry.detail());
  }
}
