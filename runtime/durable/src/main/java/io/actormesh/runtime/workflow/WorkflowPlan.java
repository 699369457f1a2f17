package io.actormesh.runtime.workflow;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.state.StateComparison;
import io.actormesh.runtime.state.StateLayouts;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The steps and the types of a workflow in this release. Immutable. */
public final class WorkflowPlan {

  private final String name;
  private final Duration retention;
  private final Optional<LaneLimits> lanes;
  private final List<TypeConversion> conversions;
  private final Map<String, PlannedStep> steps = new LinkedHashMap<>();
  private final List<StoredType> types = new ArrayList<>();
  private final Map<String, StoredCodec> signalCodecs = new HashMap<>();
  private final Class<?> stateType;
  private final StoredCodec stateCodec;
  private final UnaryOperator<Object> stateCopier;

  /**
   * Creates a plan.
   *
   * @throws io.actormesh.runtime.contract.ContractException if a type cannot be stored
   */
  public WorkflowPlan(
      String name,
      Class<?> stateType,
      List<PlannedStep> steps,
      Duration retention,
      List<TypeConversion> conversions,
      Optional<LaneLimits> lanes) {
    this.lanes = lanes;
    this.name = name;
    this.stateType = stateType;
    this.retention = retention;
    this.conversions = List.copyOf(conversions);
    Shape state = declare("state", stateType);
    stateCodec = new StoredCodec(state);
    stateCopier = LocalCopies.ofMutable(state);
    for (PlannedStep step : steps) {
      this.steps.put(step.id(), step);
      if (step.work() instanceof Wait wait) {
        signalCodecs.put(step.id(), new StoredCodec(declare("signal-" + step.id(), wait.type())));
      }
    }
  }

  private Shape declare(String storedName, Class<?> type) {
    Shape shape = StoredType.of(name, List.of(type), conversions).get(0).shape();
    types.add(new StoredType(name, storedName, shape));
    return shape;
  }

  public String name() {
    return name;
  }

  public Class<?> stateType() {
    return stateType;
  }

  public Duration retention() {
    return retention;
  }

  public List<TypeConversion> conversions() {
    return conversions;
  }

  /** Returns the default limits of each lane, or empty if the workflow has no lanes. */
  public Optional<LaneLimits> lanes() {
    return lanes;
  }

  /**
   * Returns the lane in which an instance runs, or empty if the workflow has no lanes.
   *
   * @param named the lane that it stores or its start names
   */
  public Optional<String> laneOf(Optional<String> named) {
    return lanes.map(limits -> named.orElse(LaneNames.DEFAULT));
  }

  /** Returns whether any step has a retry schedule, so that an instance can fail. */
  public boolean hasRetries() {
    return steps.values().stream()
        .anyMatch(step -> step.work() instanceof Call call && call.retries() != null);
  }

  /** Returns whether a step is current, and neither it nor an earlier one has an {@code undo}. */
  boolean hasNothingToCompensate(Position position) {
    return position.undo().isEmpty()
        && position
            .task()
            .filter(
                task ->
                    task.kind() == Task.Kind.STEP
                        && workOf(task.step()) instanceof Call call
                        && call.undo() == null)
            .isPresent();
  }

  /** Returns the {@code giveUpAfter} limit of a task, or empty if it has none. */
  Optional<Duration> limitOf(Task task) {
    return task.kind() == Task.Kind.STEP && workOf(task.step()) instanceof Call call
        ? Optional.ofNullable(call.limit())
        : Optional.empty();
  }

  /** Returns all steps in their order, including the retired ones. */
  public List<PlannedStep> steps() {
    return List.copyOf(steps.values());
  }

  /** Returns the work of a stored step, or null if this release lacks the step. */
  public PlannedStep.@Nullable Work workOf(String id) {
    PlannedStep step = steps.get(id);
    return step == null ? null : step.work();
  }

  /** Returns the current name of a stored step. */
  public String nameOf(String id) {
    PlannedStep step = steps.get(id);
    return step == null ? id : step.name();
  }

  /** Returns the name of a task for messages, such as {@code compensation of step charge}. */
  public String describe(Task task) {
    String step = "step " + nameOf(task.step());
    return switch (task.kind()) {
      case STEP -> step;
      case UNDO -> "compensation of " + step;
      case SETTLE -> "giveUpAfter action of " + step;
    };
  }

  /** Returns the IDs of the steps that are not retired, in their order. */
  List<String> stepsOfNewInstance() {
    return steps.values().stream().filter(step -> !step.retired()).map(PlannedStep::id).toList();
  }

  /**
   * Returns the state type and the signal types, under names that do not depend on their classes.
   */
  public List<StoredType> storedTypes() {
    return List.copyOf(types);
  }

  /** Returns one line for each function that a stored instance can need. */
  public List<String> storedSteps() {
    List<String> lines = new ArrayList<>();
    for (PlannedStep step : steps.values()) {
      String prefix = "step " + step.id() + " of " + name + ": ";
      if (step.work() instanceof Call call) {
        lines.add(prefix + "action");
        Stream.ofNullable(call.undo()).forEach(undo -> lines.add(prefix + "undo"));
        Stream.ofNullable(call.settle()).forEach(settle -> lines.add(prefix + "giveUpAfter"));
      } else {
        lines.add(prefix + (step.work() instanceof Wait ? "await" : "delay"));
      }
    }
    return lines;
  }

  /** Returns a state that a function of the application may modify. */
  Object copy(Object state) {
    return stateCopier.apply(state);
  }

  /** Returns a state as a recovery would read it, without its transient fields. */
  Object asStored(Object state) {
    return stateCodec.decode(stateCodec.encode(state));
  }

  /** Returns the first difference between two states or two signals, without values. */
  Optional<String> difference(Object expected, Object actual) {
    return StateComparison.difference(
        StateLayouts.of(stateType, conversions), expected, actual, StateComparison.Scope.STORED);
  }

  /** Returns the number of bytes of a stored state. */
  int sizeOf(Object state) {
    return encode(state).length;
  }

  byte[] encode(Object state) {
    return stateCodec.encode(state);
  }

  /** Returns a hash of a state that is the same in every JVM. */
  String digestOf(Object state) {
    return stateCodec.digest(state);
  }

  String toJson(Object state) {
    return stateCodec.toJson(state);
  }

  ByteString encodeSignal(String id, Object value) {
    return ByteString.fromArrayUnsafe(requireNonNull(signalCodecs.get(id)).encode(value));
  }

  public Object decodeSignal(String id, ByteString bytes) {
    return requireNonNull(signalCodecs.get(id)).decode(bytes.toArray());
  }
}
