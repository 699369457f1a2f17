package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.state.WorkflowIndex.Counts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status, the next attempt and the possible actions of a consumer, a key, a workflow or an
 * instance. meshctl and the dashboard only print them. The factory methods have no side effects.
 *
 * @param nextAttempt a future time, {@code now} if the attempt is due, or null if there is none
 */
record WorkState(Status status, @Nullable String nextAttempt, List<Action> actions) {

  private static final String UNDO = "undo:";

  enum Status {
    NOT_RUNNING,
    PAUSED,
    STUCK,
    FAILING,
    HAS_FAILED_INSTANCES,
    RETRYING,
    PARTLY_RUNNING,
    RUNNING,
    WAITING,
    COMPENSATING,
    FAILED,
    COMPLETED,
    COMPENSATED,
    ABANDONED,
    NO_RESPONSE
  }

  enum Action {
    RETRY,
    SKIP,
    PAUSE,
    RESUME,
    RETIRE,
    RESOLVE_SUCCEEDED,
    RESOLVE_REJECTED,
    CANCEL
  }

  /** Returns the state of a consumer, which is also that of the workflow whose steps it runs. */
  static WorkState of(ConsumerStatus consumer) {
    Status status = statusOf(consumer);
    List<Action> actions = new ArrayList<>();
    if (status == Status.STUCK || status == Status.FAILING) {
      actions.add(Action.RETRY);
    }
    if (consumer.paused()) {
      actions.add(Action.RESUME);
    }
    if (status != Status.PAUSED) {
      actions.add(status == Status.NOT_RUNNING ? Action.RETIRE : Action.PAUSE);
    }
    return new WorkState(status, null, actions);
  }

  private static Status statusOf(ConsumerStatus consumer) {
    Status halt = halt(consumer, false);
    Counts instances = consumer.instances();
    if (halt != null) {
      return halt;
    }
    if (instances != null && instances.stuck() > 0) {
      return Status.STUCK;
    }
    if (consumer.parkedKeys() > 0) {
      return Status.FAILING;
    }
    if (instances != null && instances.failed() + instances.retrying() > 0) {
      return instances.failed() > 0 ? Status.HAS_FAILED_INSTANCES : Status.RETRYING;
    }
    return consumer.missingOn().isEmpty() ? Status.RUNNING : Status.PARTLY_RUNNING;
  }

  static WorkState of(ConsumerStatus consumer, ParkedKey key, Instant now) {
    Status halt = halt(consumer, key.lanePaused());
    List<Action> actions = new ArrayList<>();
    if (halt == null) {
      actions.add(Action.RETRY);
    }
    // Skipping a step would leave its instance unfinished forever.
    if (consumer.instances() == null) {
      actions.add(Action.SKIP);
    }
    return halt == null
        ? new WorkState(Status.FAILING, nextAttempt(key.nextAttempt(), now), actions)
        : new WorkState(halt, null, actions);
  }

  static WorkState of(ConsumerStatus workflow, WorkflowReport instance, Instant now) {
    Status halt = halt(workflow, instance.lanePaused());
    Status status =
        switch (instance.phase()) {
          case "RUNNING", "COMPENSATING" -> progress(instance, halt);
          case "FAILED", "COMPLETED", "COMPENSATED", "ABANDONED" ->
              Status.valueOf(instance.phase());
          default -> halt != null ? halt : instance.stuck() ? Status.STUCK : Status.NO_RESPONSE;
        };
    boolean retrying =
        status == Status.STUCK || status == Status.FAILING || status == Status.RETRYING;
    return new WorkState(
        status,
        retrying ? nextAttempt(instance.nextAttempt(), now) : null,
        actions(instance, halt == null));
  }

  private static Status progress(WorkflowReport instance, @Nullable Status halt) {
    // A wait also ends during a pause.
    if (instance.due() != null && instance.attempts() == 0) {
      return Status.WAITING;
    }
    if (halt != null) {
      return halt;
    }
    if (instance.stuck()) {
      return Status.STUCK;
    }
    if (instance.attempts() > 0) {
      return instance.scheduled() ? Status.RETRYING : Status.FAILING;
    }
    return Status.valueOf(instance.phase());
  }

  /** Returns no actions for a row of a list, which does not show a pending cancellation. */
  private static List<Action> actions(WorkflowReport instance, boolean runs) {
    WorkflowReport.Details details = instance.details();
    if (details == null || details.remaining().isEmpty()) {
      return List.of();
    }
    boolean compensating = task(instance).startsWith(UNDO);
    List<Action> actions = new ArrayList<>();
    if (instance.attempts() > 0 && runs) {
      actions.add(Action.RETRY);
    }
    // A missing step has an error before its first attempt.
    if (instance.attempts() > 0 || !instance.error().isEmpty()) {
      actions.add(Action.RESOLVE_SUCCEEDED);
      if (!compensating) {
        actions.add(Action.RESOLVE_REJECTED);
      }
    }
    if (!compensating && details.reason().isEmpty()) {
      actions.add(Action.CANCEL);
    }
    return actions;
  }

  /** Returns the name by which an action identifies the current step or compensation. */
  static String task(WorkflowReport instance) {
    WorkflowReport.Details details = instance.details();
    if (details != null && !details.remaining().isEmpty()) {
      return details.remaining().get(0);
    }
    return (instance.phase().equals("COMPENSATING") ? UNDO : "") + instance.step();
  }

  /** Returns the status that prevents all attempts, or null if attempts can start. */
  private static @Nullable Status halt(ConsumerStatus consumer, boolean lanePaused) {
    if (consumer.runningOn().isEmpty()) {
      return Status.NOT_RUNNING;
    }
    return consumer.paused() || lanePaused ? Status.PAUSED : null;
  }

  private static String nextAttempt(@Nullable Instant time, Instant now) {
    return time != null && time.isAfter(now) ? time.toString() : "now";
  }

  void addTo(Map<String, Object> json) {
    json.put("status", nameOf(status).replace('_', ' '));
    if (nextAttempt != null) {
      json.put("nextAttempt", nextAttempt);
    }
    json.put("actions", actions.stream().map(it -> nameOf(it).replace('_', '-')).toList());
  }

  private static String nameOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
