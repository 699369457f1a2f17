package io.actormesh.runtime.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Advanced;
import io.actormesh.runtime.workflow.WorkflowEvent.Moved;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One instance without a node. Each event is encoded and decoded before it is folded. */
final class Journal {

  static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  static final long TENURE = 7;

  record Order(String note, int amount) {}

  record Amount(String text) {}

  final List<WorkflowEvent> events = new ArrayList<>();
  WorkflowInstance instance = WorkflowInstance.NONE;
  WorkflowPlan plan;
  String id = "o-1";
  Instant now = START;
  long bytes;
  private final StoredCodec eventCodec;

  Journal(PlannedStep... steps) {
    plan = planOf(steps);
    eventCodec = codecOf(WorkflowEvent.class);
  }

  StoredCodec codecOf(Class<?> type) {
    var conversions = WorkflowProtocol.contractOf(plan).conversions();
    return new StoredCodec(StoredType.of("orders", List.of(type), conversions).get(0).shape());
  }

  static WorkflowPlan planOf(PlannedStep... steps) {
    return new WorkflowPlan(
        "orders", Order.class, List.of(steps), Duration.ofDays(1), List.of(), Optional.empty());
  }

  static PlannedStep call(String name) {
    return step(name, new Call((state, run) -> state, (state, run) -> state, null, null, null));
  }

  /** Returns a wait whose merge fails unless the signal is a number. */
  static PlannedStep await(String name, Duration timeout) {
    return await(
        name, timeout, (order, signal) -> new Order(order.note(), Integer.parseInt(signal.text())));
  }

  static PlannedStep await(String name, Duration timeout, BiFunction<Order, Amount, Order> merge) {
    return step(
        name,
        new Wait(
            Amount.class, timeout, (state, signal) -> merge.apply((Order) state, (Amount) signal)));
  }

  static PlannedStep delay(String name, Duration time) {
    return step(name, new Delay((state, since) -> since.plus(time)));
  }

  static PlannedStep step(String name, PlannedStep.Work work) {
    return new PlannedStep(name, name, false, work);
  }

  void release(PlannedStep... steps) {
    plan = planOf(steps);
  }

  void advance(Duration time) {
    now = now.plus(time);
  }

  private Transitions transitions() {
    return new Transitions(plan, id, instance, now, events.size() + 1L, TENURE);
  }

  void decide(Function<Transitions, Optional<WorkflowEvent>> decision) {
    decision.apply(transitions()).ifPresent(this::store);
  }

  void store(WorkflowEvent event) {
    byte[] stored = eventCodec.encode(event);
    bytes += stored.length;
    assertThat(eventCodec.decode(stored)).isEqualTo(event);
    events.add(event);
    instance = instance.after(event);
  }

  @CanIgnoreReturnValue
  Journal start() {
    return start(new Order("", 0));
  }

  @CanIgnoreReturnValue
  Journal start(Order input) {
    decide(it -> it.start(originOf(input), Optional.empty()));
    return this;
  }

  /** Stores a start in format 1, which has reached the first step. */
  @CanIgnoreReturnValue
  Journal startInFormat1(Order input) {
    List<Task> todo = Task.ofSteps(plan.stepsOfNewInstance());
    boolean waiting = !(plan.workOf(todo.get(0).step()) instanceof Call);
    store(
        new Moved(
            new Position(1, Phase.RUNNING, todo, List.of(), waiting, now, Optional.empty(), ""),
            Optional.of(originOf(input)),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            false,
            TENURE));
    return this;
  }

  private static Origin originOf(Order input) {
    return new Origin(new StateValue(input), Optional.empty(), Optional.empty());
  }

  void succeed() {
    report(Outcome.SUCCEEDED, null);
  }

  void report(Outcome outcome, @Nullable Order state) {
    Optional<StateValue> next = Optional.ofNullable(state).map(StateValue::new);
    decide(it -> it.report(turn(), outcome, "", "", next));
  }

  @CanIgnoreReturnValue
  SignalReply signal(String step, String text) {
    Transitions.Signaled result = transitions().signal(new SignalValue(step, new Amount(text)));
    result.event().ifPresent(this::store);
    return result.reply();
  }

  void remind() {
    decide(it -> it.due(turn()));
  }

  void beginWait() {
    decide(it -> it.beginWait(turn()));
  }

  long turn() {
    return instance.position().turn();
  }

  Position position() {
    return instance.position();
  }

  /** Returns the phase and the current step, as in {@code RUNNING charge}. */
  String status() {
    return position().phase() + position().task().map(task -> " " + task.step()).orElse("");
  }

  Order state() {
    return (Order) instance.state().orElseThrow().value();
  }

  Advanced lastMove() {
    return (Advanced) events.get(events.size() - 1);
  }

  List<String> history() {
    return instance.history().stream().map(it -> it.task().step() + " " + it.outcome()).toList();
  }
}
