package io.actormesh.runtime.node.plan;

import static io.actormesh.runtime.node.EntityDecision.expireAfter;
import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.node.DecisionContext;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.DurableEntityBuilder;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.workflow.InstanceViews;
import io.actormesh.runtime.workflow.LaneProtocol.ChangeTurn;
import io.actormesh.runtime.workflow.LoadedInstance;
import io.actormesh.runtime.workflow.PlannedStep;
import io.actormesh.runtime.workflow.ResidentInstances;
import io.actormesh.runtime.workflow.ResultPoll;
import io.actormesh.runtime.workflow.Transitions;
import io.actormesh.runtime.workflow.WorkflowEvent;
import io.actormesh.runtime.workflow.WorkflowEvent.Movement;
import io.actormesh.runtime.workflow.WorkflowInstance;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowPlan;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.AwaitResult;
import io.actormesh.runtime.workflow.WorkflowProtocol.BeginWait;
import io.actormesh.runtime.workflow.WorkflowProtocol.Cancel;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.Due;
import io.actormesh.runtime.workflow.WorkflowProtocol.GetStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspect;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.Load;
import io.actormesh.runtime.workflow.WorkflowProtocol.Report;
import io.actormesh.runtime.workflow.WorkflowProtocol.ReportFailure;
import io.actormesh.runtime.workflow.WorkflowProtocol.Resolve;
import io.actormesh.runtime.workflow.WorkflowProtocol.Retry;
import io.actormesh.runtime.workflow.WorkflowProtocol.SendSignal;
import io.actormesh.runtime.workflow.WorkflowProtocol.Start;
import io.actormesh.runtime.workflow.WorkflowRunner;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** The entity and the consumer with which one node runs a workflow. */
public final class HostedWorkflow {

  private final Workflow<?> workflow;
  private final WorkflowPlan plan;
  private final InstanceViews views;

  private final String consumerName;

  /** The clients and consumers of the node, or null until it is assembled. */
  private volatile @Nullable NodeClients node;

  /** An instance also retains its input, so the entities take up to twice this limit. */
  private final ResidentInstances resident =
      new ResidentInstances(Runtime.getRuntime().maxMemory() / 16, this::passivate);

  /** The clients of the workflow's service, or null until the node is assembled. */
  private volatile @Nullable ServiceClients clients;

  public HostedWorkflow(Workflow<?> workflow) {
    this.workflow = workflow;
    this.plan = workflow.plan();

    this.consumerName = WorkflowProtocol.consumerOf(plan.name());
    this.views = new InstanceViews(plan);
  }

  public DeclaredConsumer consumer() {
    // A start must not be missed while the registration waits for the database.
    EventConsumer<Movement> consumer =
        EventConsumer.fromBeginning(consumerName, workflow.contract(), Movement.class)
            .withTimeout(workflow.stepTimeout());
    DeclaredConsumer declared =
        HandlerProcessor.declareWith(
            consumer,
            node -> {
              this.node = node;
              clients = node.forService(plan.name()).asService();
              WorkflowRunner runner =
                  new WorkflowRunner(plan, new NodeWorkflowHost(node, workflow.contract()));
              return (event, bound, context, executor) ->
                  runner.handle(event.key(), event.id(), event.value(), context, executor);
            });
    return declared
        .withSupersedableEvents()
        .withLanes(
            new LaneSettings(
                (key, event) -> event instanceof Movement move ? move.actionLane() : null,
                plan.lanes()));
  }

  public DurableEntity<Command, WorkflowEvent, WorkflowInstance> entity() {
    DurableEntityBuilder<Command, WorkflowEvent, WorkflowInstance> entity =
        DurableEntity.builder(workflow.contract(), WorkflowEvent.class, WorkflowInstance.class)
            .emptyState(id -> WorkflowInstance.NONE)
            .fold(WorkflowInstance::after)
            .foldVersion(2)
            .onStatus(
                Start.class,
                Start::replyTo,
                (instance, start, context) ->
                    store(
                        at(instance, context).start(originOf(start, context), start.lane()),
                        next -> views.status(start.id(), used(start.id(), next)).orElseThrow()))
            .on(
                Cancel.class,
                Cancel::replyTo,
                (instance, cancel, context) ->
                    store(
                        at(instance, context).cancel(cancel.reason().orElse("no reason was given")),
                        next -> views.status(cancel.id(), next)))
            .on(
                Report.class,
                Report::replyTo,
                (instance, report, context) ->
                    store(
                        at(instance, context)
                            .report(
                                report.turn(),
                                report.outcome(),
                                report.detail(),
                                report.note(),
                                report.state()),
                        next -> Done.done()))
            .on(
                ReportFailure.class,
                ReportFailure::replyTo,
                (instance, report, context) ->
                    store(
                        at(instance, context)
                            .fail(report.turn(), report.failures(), report.detail()),
                        next -> Done.done()))
            .on(
                Retry.class,
                Retry::replyTo,
                (instance, retry, context) ->
                    store(at(instance, context).retry(), next -> views.status(retry.id(), next)))
            .onStatus(
                BeginWait.class,
                BeginWait::replyTo,
                (instance, begin, context) ->
                    store(at(instance, context).beginWait(begin.turn()), next -> Done.done()))
            .on(
                Due.class,
                Due::replyTo,
                (instance, due, context) ->
                    store(at(instance, context).due(due.turn()), next -> Done.done()))
            .onStatus(
                Resolve.class,
                Resolve::replyTo,
                (instance, resolve, context) ->
                    store(at(instance, context).resolve(resolve), next -> Done.done()))
            .on(
                GetStatus.class,
                GetStatus::replyTo,
                (instance, get) ->
                    EntityDecision.reply(views.status(get.id(), used(get.id(), instance))))
            .on(
                Inspect.class,
                Inspect::replyTo,
                (instance, inspect) ->
                    EntityDecision.reply(
                        views.inspect(used(inspect.id(), instance), inspect.brief())))
            .on(
                Load.class,
                Load::replyTo,
                (instance, load) ->
                    EntityDecision.reply(LoadedInstance.of(used(load.id(), instance))))
            .on(ChangeTurn.class, ChangeTurn::replyTo, this::changeTurn)
            .onStatus(AwaitResult.class, AwaitResult::replyTo, this::awaitResult);
    new HostedLanes(workflow.contract(), () -> requireNonNull(node)).addTo(entity);
    if (plan.steps().stream().anyMatch(step -> step.work() instanceof PlannedStep.Wait)) {
      entity.on(
          SendSignal.class,
          SendSignal::replyTo,
          (instance, signal, context) -> {
            Transitions.Signaled result = at(instance, context).signal(signal.value());
            return store(result.event(), next -> result.reply());
          });
    }
    return entity.build();
  }

  private EntityDecision<WorkflowEvent, WorkflowInstance, Optional<Phase>> changeTurn(
      WorkflowInstance instance, ChangeTurn change, DecisionContext context) {
    if (instance.position().turn() != change.turn()) {
      return EntityDecision.reply(Optional.empty());
    }
    Transitions at = at(instance, context);
    return store(
        change.cancellation().map(at::cancel).orElseGet(at::retry),
        next -> Optional.of(next.position().phase()));
  }

  /** Counts an instance as resident, and returns it. */
  private WorkflowInstance used(String id, WorkflowInstance instance) {
    resident.onUsed(id, instance.stateBytes());
    return instance;
  }

  private void passivate(String id) {
    // After a failure, the entity is still passivated when it is idle.
    var unused = requireNonNull(clients).entities(plan.name()).passivate(id);
  }

  private Transitions at(WorkflowInstance instance, DecisionContext context) {
    NodeClients running = node;
    long tenure =
        running == null
            ? WorkflowEvent.NO_TENURE
            : running.consumers().tenure(consumerName, context.key());
    return new Transitions(
        plan,
        context.key(),
        used(context.key(), instance),
        context.now(),
        context.sequenceNumber() + 1,
        tenure);
  }

  private static Origin originOf(Start start, DecisionContext context) {
    Optional<String> trace =
        MeshRequest.of(start.replyTo())
            .context()
            .map(CallContext::trace)
            .map(TraceContext::traceparent);
    return new Origin(start.state(), context.identity(), trace);
  }

  private <R> EntityDecision<WorkflowEvent, WorkflowInstance, R> store(
      Optional<WorkflowEvent> event, Function<WorkflowInstance, R> reply) {
    EntityDecision<WorkflowEvent, WorkflowInstance, R> decision =
        persistAll(event.stream().toList(), reply);
    return event.orElse(null) instanceof Movement move && move.task().isEmpty()
        ? expireAfter(decision, plan.retention(), new WorkflowEvent.Expired())
        : decision;
  }

  private EntityDecision<WorkflowEvent, WorkflowInstance, Source<InstanceStatus, NotUsed>>
      awaitResult(WorkflowInstance instance, AwaitResult request) {
    if (!instance.exists()) {
      throw new StatusReply.ErrorMessage(
          "No instance of "
              + plan.name()
              + " has this ID. It has not been started, or has expired");
    }
    ServiceClient<Command> self = requireNonNull(clients).client(workflow.contract());
    return EntityDecision.reply(ResultPoll.stream(self, request.id()));
  }
}
