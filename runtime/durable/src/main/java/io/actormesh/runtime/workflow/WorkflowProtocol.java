package io.actormesh.runtime.workflow;

import io.actormesh.runtime.contract.BoundedReply;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.OperationVariant;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.reminder.BookkeepingReminder;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The messages of a workflow's keyed service. Nodes of different releases exchange them, and HTTP
 * clients see those that are not internal, so their names must stay.
 */
public final class WorkflowProtocol {

  /** The name of the reminder that ends a wait, a delay or the time until a retry. */
  public static final String REMINDER = "due";

  /** The phrase by which the stored error of a missing step is recognized. */
  public static final String MISSING_STEP = "This release has no ";

  private static final String CONSUMER_SUFFIX = ".workflow-steps";

  public sealed interface Command
      permits Start,
          SendSignal,
          Cancel,
          Retry,
          GetStatus,
          AwaitResult,
          Load,
          BeginWait,
          Report,
          ReportFailure,
          Due,
          Inspect,
          Resolve,
          LaneProtocol.LaneCommand {}

  /** Starts an instance, unless the ID has one. Another state or lane is rejected. */
  public record Start(
      String id,
      StateValue state,
      Optional<String> lane,
      ActorRef<StatusReply<InstanceStatus>> replyTo)
      implements Command, BoundedReply {
    public Start {
      lane = lane.map(LaneNames::require);
    }
  }

  /** The value of a signal, which the operation of its step converts to the signal's type. */
  public record SignalValue(String step, Object value) {}

  /** Sends a signal. Each wait has its own operation, with its own type and access rules. */
  public record SendSignal(String id, SignalValue value, ActorRef<SignalReply> replyTo)
      implements Command, OperationVariant {
    @Override
    public String operationName() {
      return signalOperation(value.step());
    }
  }

  public record Cancel(
      String id, Optional<String> reason, ActorRef<Optional<InstanceStatus>> replyTo)
      implements Command, BoundedReply {}

  /** Restarts the schedule of a failed instance, or ends the wait for the next retry. */
  public record Retry(String id, ActorRef<Optional<InstanceStatus>> replyTo)
      implements Command, BoundedReply {}

  public record GetStatus(String id, ActorRef<Optional<InstanceStatus>> replyTo)
      implements Command, BoundedReply {}

  /** Requests a stream whose only element is the status of the finished instance. */
  public record AwaitResult(
      String id, ActorRef<StatusReply<Source<InstanceStatus, NotUsed>>> replyTo)
      implements Command, BoundedReply {}

  /** Requests the current task for the consumer. */
  public record Load(String id, ActorRef<LoadedInstance> replyTo) implements Command {}

  /** The consumer's request to store the deadline of a wait or a delay whose move has none. */
  public record BeginWait(String id, long turn, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The outcome of a task, from the consumer. */
  public record Report(
      String id,
      long turn,
      Outcome outcome,
      String detail,
      String note,
      Optional<StateValue> state,
      ActorRef<Done> replyTo)
      implements Command {}

  /** A failed attempt that the instance stores, from the consumer. */
  public record ReportFailure(
      String id, long turn, FailedAttempts failures, String detail, ActorRef<Done> replyTo)
      implements Command {}

  /** The reminder at the end of a wait or a delay. */
  public record Due(String id, long turn, ActorRef<Done> replyTo)
      implements Command, BookkeepingReminder {}

  /**
   * Requests an instance for an operator.
   *
   * @param brief whether to omit the state, the history and all tasks after the current one
   */
  public record Inspect(String id, boolean brief, ActorRef<Optional<Inspection>> replyTo)
      implements Command {}

  /** An operator's outcome for the task of a turn. It is rejected if the instance has moved on. */
  public record Resolve(
      String id, long turn, boolean succeeded, String reason, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /**
   * The status of an instance for its callers.
   *
   * @param step the step that is running, waiting or being compensated
   * @param reason the reason for the compensation, or for a cancellation that has not taken effect
   */
  public record InstanceStatus(
      String id,
      Phase phase,
      Optional<String> step,
      Optional<String> reason,
      StateValue state,
      Optional<String> lane,
      Optional<Attempts> attempts) {

    /** Returns whether the instance has finished or failed. */
    public boolean hasResult() {
      return phase != Phase.RUNNING && phase != Phase.COMPENSATING;
    }
  }

  /**
   * The attempts of the current task, once a failure has been stored.
   *
   * @param next the time of the next attempt, or empty if it is due or the instance has failed
   */
  public record Attempts(int failed, String lastError, Optional<Instant> next) {}

  /**
   * An instance for an operator. Its tasks have their current names.
   *
   * @param todo the current task, followed by the remaining ones
   * @param missing whether the instance's node lacks the step of the current task
   * @param deadline the stored end of the current wait or delay
   * @param history the latest entries
   * @param omitted the number of entries before {@code history}
   * @param state the state as JSON
   * @param attempts the attempts, with the error as operators see it
   */
  public record Inspection(
      Phase phase,
      long turn,
      Instant since,
      boolean waiting,
      Optional<Instant> deadline,
      boolean missing,
      Optional<String> reason,
      List<Task> todo,
      List<HistoryEntry> history,
      int omitted,
      String state,
      Optional<String> lane,
      Optional<Attempts> attempts) {}

  public sealed interface SignalReply {
    record Accepted() implements SignalReply {}

    record TooLate(String detail) implements SignalReply {}

    record Conflict(String detail) implements SignalReply {}

    record NotStarted(String detail) implements SignalReply {}
  }

  private WorkflowProtocol() {}

  public static String consumerOf(String workflow) {
    return workflow + CONSUMER_SUFFIX;
  }

  /** Returns the workflow whose steps a consumer runs, if any. */
  public static Optional<String> workflowOf(String consumer) {
    return consumer.endsWith(CONSUMER_SUFFIX)
        ? Optional.of(consumer.substring(0, consumer.length() - CONSUMER_SUFFIX.length()))
        : Optional.empty();
  }

  public static String signalOperation(String step) {
    return "signal-" + step;
  }

  /** Returns the contract of a workflow. Every operation can be repeated. */
  public static ServiceContract<Command> contractOf(WorkflowPlan plan) {
    ServiceContract.Builder<Command> builder =
        ServiceContract.builder(plan.name(), Command.class)
            .converting(plan.conversions().toArray(TypeConversion[]::new))
            .converting(
                conversion(StateValue.class, plan.stateType(), StateValue::value, StateValue::new))
            .internal(SendSignal.class)
            .operation(Start.class, OperationBuilder::idempotent)
            .operation(Cancel.class, OperationBuilder::idempotent)
            .operation(Retry.class, OperationBuilder::idempotent)
            .operation(GetStatus.class, operation -> operation.named("status").idempotent())
            .operation(AwaitResult.class, operation -> operation.named("result"));
    for (Class<? extends Command> type :
        List.of(
            Load.class,
            BeginWait.class,
            Report.class,
            ReportFailure.class,
            Due.class,
            Inspect.class,
            Resolve.class)) {
      builder.operation(type, operation -> operation.internal().idempotent());
    }
    LaneProtocol.declare(builder);
    ServiceContract<Command> contract = builder.build();
    for (PlannedStep step : plan.steps()) {
      if (step.work() instanceof Wait wait) {
        contract = contract.withVariant(signalContract(plan, step.id(), wait.type()));
      }
    }
    return contract;
  }

  private static ServiceContract<SendSignal> signalContract(
      WorkflowPlan plan, String step, Class<?> type) {
    return ServiceContract.builder(plan.name(), SendSignal.class)
        .converting(plan.conversions().toArray(TypeConversion[]::new))
        .converting(
            conversion(
                SignalValue.class, type, SignalValue::value, value -> new SignalValue(step, value)))
        .operation(
            SendSignal.class, operation -> operation.named(signalOperation(step)).idempotent())
        .build();
  }

  private static <T, F> TypeConversion conversion(
      Class<T> holder, Class<F> form, Function<T, Object> unwrap, Function<Object, T> wrap) {
    return TypeConversion.of(holder, form, value -> form.cast(unwrap.apply(value)), wrap::apply);
  }
}
