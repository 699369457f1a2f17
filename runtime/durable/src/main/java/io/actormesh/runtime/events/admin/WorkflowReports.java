package io.actormesh.runtime.events.admin;

import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.WorkflowIndex.Progress;
import io.actormesh.runtime.workflow.WorkflowInstance;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.Attempts;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Describes workflow instances for an operator. The methods have no side effects. */
final class WorkflowReports {

  /** The prefix that distinguishes the compensation of a step from the step. */
  private static final String UNDO = "undo:";

  private static final int MAX_ERROR_CHARS = 1_000;

  private WorkflowReports() {}

  static WorkflowReport of(
      String id, Inspection instance, Progress progress, boolean lanePaused, boolean detailed) {
    // The failure of a resolved step stays in the database until the next delivery.
    Optional<DeliveryFailure> failure =
        progress.failure().filter(it -> it.sequenceNumber() >= instance.turn());
    String step = instance.todo().stream().findFirst().map(Task::step).orElse("");
    String missing = instance.missing() ? WorkflowProtocol.MISSING_STEP + "step " + step : "";
    Optional<Attempts> stored = instance.attempts();
    return new WorkflowReport(
        id,
        instance.phase().name(),
        step,
        instance.since(),
        // A failure of the delivery is newer than the failures that the instance has stored.
        stored.map(Attempts::failed).orElse(0) + failure.map(DeliveryFailure::attempts).orElse(0),
        failure
            .map(DeliveryFailure::error)
            .or(() -> stored.map(Attempts::lastError).filter(any -> missing.isEmpty()))
            .orElse(missing),
        failure
            .map(DeliveryFailure::nextAttempt)
            .or(() -> stored.flatMap(Attempts::next))
            .orElse(null),
        // The only deadline of a wait in format 1 is its reminder.
        stored.isPresent()
            ? null
            : instance
                .deadline()
                .or(() -> progress.due().filter(due -> instance.waiting()))
                .orElse(null),
        failure.isPresent() && progress.stuck(),
        detailed ? details(instance) : null,
        failure.isEmpty() && stored.isPresent(),
        instance.lane().orElse(null),
        lanePaused);
  }

  /** Describes an instance that has not replied, with its stored error if it has one. */
  static WorkflowReport unavailable(String id, Progress progress, Throwable cause) {
    Optional<DeliveryFailure> failure = progress.failure();
    String error = failure.map(DeliveryFailure::error).orElse(String.valueOf(cause.getMessage()));
    return new WorkflowReport(
        id,
        "UNKNOWN",
        "",
        null,
        failure.map(DeliveryFailure::attempts).orElse(0),
        error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)),
        failure.map(DeliveryFailure::nextAttempt).orElse(null),
        progress.due().orElse(null),
        progress.stuck(),
        null,
        false,
        null,
        false);
  }

  private static WorkflowReport.Details details(Inspection instance) {
    List<WorkflowReport.Entry> history = new ArrayList<>();
    if (instance.omitted() > 0) {
      Instant time = instance.history().get(0).from();
      String detail = instance.omitted() + " earlier entries are not shown";
      history.add(
          new WorkflowReport.Entry(time, time, "", Task.Kind.STEP.name(), "OMITTED", detail));
    }
    for (HistoryEntry it : instance.history()) {
      history.add(
          new WorkflowReport.Entry(
              it.from(),
              it.to(),
              nameOf(it.task()),
              it.task().kind().name(),
              it.outcome().name(),
              it.detail()));
    }
    return new WorkflowReport.Details(
        instance.reason().orElse(""),
        history,
        instance.todo().stream().map(WorkflowReports::nameOf).toList(),
        instance.state());
  }

  private static String nameOf(Task task) {
    return (task.kind() == Task.Kind.STEP ? "" : UNDO) + task.step();
  }

  /** Returns the approximate length of a serialized report without details. */
  static int length(WorkflowReport report) {
    return 100
        + report.id().length()
        + report.step().length()
        + report.error().length()
        + Objects.toString(report.lane(), "").length();
  }

  /** Returns whether an instance is failed since a time, in the precision of the index. */
  static boolean hasFailedAt(Inspection instance, Instant time) {
    return instance.phase() == Phase.FAILED
        && WorkflowInstance.lastFailure(instance.history(), instance.since())
            .truncatedTo(ChronoUnit.MILLIS)
            .equals(time);
  }

  /** Returns the reason why a name does not identify the current task of an instance, if any. */
  static Optional<String> mismatch(Inspection instance, String name) {
    if (instance.todo().isEmpty()) {
      return Optional.of("the instance has finished");
    }
    Task current = instance.todo().get(0);
    // A late or repeated command for a step must never apply to that step's compensation.
    if (name.equals(nameOf(current))) {
      return Optional.empty();
    }
    return Optional.of(
        name.equals(current.step())
            ? "the step '"
                + name
                + "' has ended and is being compensated. Its compensation is named '"
                + nameOf(current)
                + "'"
            : "the instance is at '" + nameOf(current) + "', not at '" + name + "'");
  }
}
