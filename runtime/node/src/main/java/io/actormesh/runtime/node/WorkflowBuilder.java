package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.workflow.PlannedStep;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.RetrySchedule;
import io.actormesh.runtime.workflow.WorkflowPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;

/**
 * A builder of a {@link Workflow}. The methods {@code step}, {@code await} and {@code delay} add a
 * step, and {@code undo}, {@code retries}, {@code giveUpAfter}, {@code formerName} and {@code
 * retired} modify the last one. A name has up to 50 lowercase letters, digits and hyphens. Not
 * thread-safe.
 *
 * <p>A later release may turn a wait into an action with the same name, or the reverse. An instance
 * that is waiting then runs the action at its deadline. An instance that is retrying the action
 * starts to wait, and its attempts are not compensated. If a release changes a timeout or a delay,
 * a wait that has started keeps its deadline.
 *
 * @param <S> the type of the state
 */
public final class WorkflowBuilder<S> {

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,49}");
  private static final Duration MAX_TIME = Duration.ofDays(36_500);

  /** Bounds the history, which an instance keeps in memory and sends to an operator. */
  private static final int MAX_STEPS = 200;

  private final String name;
  private final Class<S> stateType;
  private final List<PlannedStep> steps = new ArrayList<>();
  private final List<TypeConversion> conversions = new ArrayList<>();
  private Optional<LaneLimits> lanes = Optional.empty();
  private Duration retention = Duration.ofDays(30);
  private Duration stepTimeout = Duration.ofSeconds(30);

  WorkflowBuilder(String name, Class<S> stateType) {
    this.name = requireNonNull(name, "name");
    this.stateType = requireNonNull(stateType, "stateType");
    // The reply of a call would otherwise replace the state by accident.
    if (stateType.isPrimitive()
        || stateType.isArray()
        || stateType.getName().startsWith("java.")
        || stateType.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          "stateType: "
              + stateType.getName()
              + " (expected: a type of your application that is not generic). Wrap the value in a record");
    }
  }

  /**
   * Adds a step, which is retried until it succeeds or is rejected. A rejection starts the
   * compensation.
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> step(String stepName, WorkflowStep<S> action) {
    return add(stepName, new Call(untyped(action), null, null, null, null));
  }

  /**
   * Sets the compensation of the last step. It runs only if that step has succeeded, and is retried
   * until it succeeds, even after a rejection.
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> undo(WorkflowStep<S> action) {
    Call call = lastCall("undo", Call::undo);
    return replace(
        new Call(call.action(), untyped(action), call.limit(), call.settle(), call.retries()));
  }

  /**
   * Sets the retry schedule of the last step, which does not apply to its compensations. After the
   * last retry, the instance has {@linkplain WorkflowStatus.Phase#FAILED failed}.
   *
   * <p>An exception, a {@link #stepTimeout} or a rejection with an unknown outcome uses a retry. A
   * crash, a database outage or a full lane uses none. A {@code RetryLater} replaces the next
   * delay, and the {@code Retry-After} header of an external service only lengthens it. Both also
   * work without a schedule. After 1,000 such delays of one action, the instance counts as stuck,
   * and still observes them.
   *
   * <p>If a release changes the schedule, a waiting retry keeps its time, and a failed instance
   * stays failed. The new schedule applies from the next failure, and counts the retries that are
   * already used.
   *
   * @param delays the time from each failed attempt to the next. At most 1,000 are allowed. Without
   *     any, the instance fails with its first attempt
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> retries(Duration... delays) {
    Call call = lastCall("retries", Call::retries);
    if (requireNonNull(delays, "delays").length > RetrySchedule.MAX_RETRIES) {
      throw new IllegalArgumentException(
          ("delays: " + delays.length + " values (expected: at most " + RetrySchedule.MAX_RETRIES)
              + "). Use longer delays, or omit retries(...) to retry without a limit");
    }
    List<Duration> schedule =
        Stream.of(delays).map(it -> requireTime(it, "delay", MAX_TIME)).toList();
    return replace(new Call(call.action(), call.undo(), call.limit(), call.settle(), schedule));
  }

  /**
   * Limits the retries of the last step. After the limit or a cancellation, the instance runs
   * {@code settle} and then compensates the earlier steps. The limit also applies while the
   * instance waits for a scheduled retry or has failed.
   *
   * <p>The step gives up at its first retry after the limit or a cancellation, or at a rejection
   * whose outcome is unknown. {@link WorkflowClient#retry} does not extend the limit. A changed
   * limit also applies to running steps.
   *
   * @param settle an action that is correct whether or not the step has taken effect, and that
   *     prevents a late attempt from taking effect
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> giveUpAfter(Duration limit, WorkflowStep<S> settle) {
    Call call = lastCall("giveUpAfter", Call::settle);
    return replace(
        new Call(
            call.action(),
            call.undo(),
            requireTime(limit, "limit", MAX_TIME),
            untyped(settle),
            call.retries()));
  }

  /**
   * Adds a wait for a signal, which may also arrive earlier. A timeout starts the compensation.
   *
   * <p>If {@code merge} throws an exception that is not a rejection, the sender's call fails, or an
   * early signal is discarded. The instance then waits for a corrected signal.
   *
   * @param merge returns the state with the signal. It must have no side effects and must not
   *     block. It can reject the signal's content as a step does, which starts the compensation
   */
  @CanIgnoreReturnValue
  public <V> WorkflowBuilder<S> await(
      String stepName, Class<V> signalType, Duration timeout, BiFunction<S, V, S> merge) {
    requireNonNull(merge, "merge");
    if (signalType.isPrimitive() || signalType.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          "signalType: "
              + signalType.getName()
              + " (expected: a type that is neither primitive nor generic). Wrap the value in a record");
    }
    return add(
        stepName,
        new Wait(
            signalType,
            requireTime(timeout, "timeout", MAX_TIME),
            (state, signal) ->
                requireNonNull(
                    merge.apply(stateType.cast(state), signalType.cast(signal)),
                    "The merge function returned null (expected: a state)")));
  }

  /** Adds a step that waits for a fixed time. */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> delay(String stepName, Duration delay) {
    requireTime(delay, "delay", MAX_TIME);
    return add(stepName, new Delay((state, since) -> since.plus(delay)));
  }

  /** Adds a step that waits until the time that a function computes from the state. */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> delay(String stepName, Function<S, Instant> end) {
    requireNonNull(end, "end");
    return add(
        stepName,
        new Delay(
            (state, since) ->
                requireNonNull(
                    end.apply(stateType.cast(state)),
                    "The end of the delay is null (expected: a time)")));
  }

  /**
   * Declares the name with which the last step was first released. Instances keep storing that
   * name, so the declaration must stay, also after a further rename.
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> formerName(String firstName) {
    PlannedStep last = last("formerName");
    if (!last.id().equals(last.name())) {
      throw new IllegalStateException(
          "The step " + last.name() + " already has a former name. Declare only the first one");
    }
    return replace(
        new PlannedStep(requireNewName(firstName), last.name(), last.retired(), last.work()));
  }

  /**
   * Omits the last step from new instances. The instances that have started with it still run it.
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> retired() {
    PlannedStep last = last("retired");
    return replace(new PlannedStep(last.id(), last.name(), true, last.work()));
  }

  /**
   * Sets the time after which a finished instance is deleted, and its ID is free. The default is 30
   * days.
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> retention(Duration time) {
    retention = requireTime(time, "time", MAX_TIME);
    return this;
  }

  /**
   * Sets the time for one attempt of any action. The default is 30 seconds, and the maximum one
   * hour.
   *
   * <p>A success counts even after the timeout, also if the instance has failed since. A thread
   * that still blocks 10 seconds after the timeout is interrupted, and its action is not repeated
   * until the thread returns.
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> stepTimeout(Duration timeout) {
    stepTimeout = requireTime(timeout, "timeout", Duration.ofHours(1));
    return this;
  }

  /**
   * Runs the actions of each instance in the lane that its start names. The lanes take turns.
   *
   * <p>If a release adds lanes, existing instances use the lane {@code default} from their next
   * step or scheduled retry. After a rollback, the actions that already wait in a lane run in it.
   *
   * @param limits the limits of each lane that has none of its own
   */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> lanes(LaneLimits limits) {
    lanes = Optional.of(requireNonNull(limits, "limits"));
    return this;
  }

  /** Adds conversions for the types within the state and the signals. */
  @CanIgnoreReturnValue
  public WorkflowBuilder<S> converting(TypeConversion... added) {
    conversions.addAll(List.of(added));
    return this;
  }

  /**
   * Returns the workflow.
   *
   * @throws IllegalStateException if it has no step
   * @throws io.actormesh.runtime.contract.ContractException if its name or a type is invalid
   */
  public Workflow<S> build() {
    last("build");
    return new Workflow<>(
        new WorkflowPlan(name, stateType, steps, retention, conversions, lanes),
        stateType,
        stepTimeout);
  }

  private Function2<Object, Object, @Nullable Object> untyped(WorkflowStep<S> action) {
    requireNonNull(action, "action");
    return (state, context) ->
        requireNonNull(
            action.run(stateType.cast(state), (StepContext) context),
            "The action returned null (expected: a stage, such as completedFuture(state))");
  }

  private WorkflowBuilder<S> add(String stepName, PlannedStep.Work work) {
    if (steps.size() == MAX_STEPS) {
      throw new IllegalStateException(
          "The workflow "
              + name
              + " has more than "
              + MAX_STEPS
              + " steps. Let a step start another workflow");
    }
    steps.add(new PlannedStep(requireNewName(stepName), stepName, false, work));
    return this;
  }

  private String requireNewName(String stepName) {
    if (!NAME.matcher(requireNonNull(stepName, "name")).matches()) {
      throw new IllegalArgumentException(
          "step name: '"
              + stepName
              + "' (expected: at most 50 lowercase letters, digits and hyphens, starting with a letter)");
    }
    if (steps.stream()
        .anyMatch(step -> step.id().equals(stepName) || step.name().equals(stepName))) {
      throw new IllegalArgumentException(
          "step name: '"
              + stepName
              + "' (expected: a name that no other step of "
              + name
              + " has or had)");
    }
    return stepName;
  }

  @CanIgnoreReturnValue
  private PlannedStep last(String method) {
    if (steps.isEmpty()) {
      throw new IllegalStateException(
          "The workflow " + name + " has no step. Call step, await or delay before " + method);
    }
    return steps.get(steps.size() - 1);
  }

  private Call lastCall(String method, Function<Call, @Nullable Object> part) {
    PlannedStep last = last(method);
    if (!(last.work() instanceof Call call) || part.apply(call) != null) {
      throw new IllegalStateException(
          method
              + " does not apply to the step "
              + last.name()
              + ". Call it at most once, after step(...)");
    }
    return call;
  }

  private WorkflowBuilder<S> replace(Call call) {
    PlannedStep last = steps.get(steps.size() - 1);
    return replace(new PlannedStep(last.id(), last.name(), last.retired(), call));
  }

  private WorkflowBuilder<S> replace(PlannedStep last) {
    steps.set(steps.size() - 1, last);
    return this;
  }

  @CanIgnoreReturnValue
  private static Duration requireTime(Duration time, String parameter, Duration max) {
    if (requireNonNull(time, parameter).compareTo(Duration.ofMillis(1)) < 0
        || time.compareTo(max) > 0) {
      String limit = max.toDays() > 0 ? max.toDays() + " days" : "1 hour";
      throw new IllegalArgumentException(
          parameter + ": " + time + " (expected: 1 ms to " + limit + ")");
    }
    return time;
  }
}
