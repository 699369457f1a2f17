package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.Bookkeeping;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.reminder.MessageInLane;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.runtime.workflow.WorkflowHost;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.Due;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Adapts the clients of a node to the engine of one workflow. */
record NodeWorkflowHost(NodeClients node, ServiceContract<Command> contract)
    implements WorkflowHost {

  @Override
  public InstantSource clock() {
    return node.clock();
  }

  @Override
  public @Nullable Tracing tracing() {
    return node.tracing();
  }

  @Override
  public ServiceClient<Command> client(CallContext parent) {
    return Bookkeeping.of(clients(parent).client(contract)).inline();
  }

  @Override
  public CompletionStage<Done> remind(
      CallContext parent, String id, long turn, Optional<String> lane, Instant time) {
    Function<ActorRef<Done>, Command> due = replyTo -> new Due(id, turn, replyTo);
    return clients(parent)
        .reminders(contract)
        .at(
            WorkflowProtocol.REMINDER,
            time,
            lane.isPresent() ? new MessageInLane<>(lane.get(), due) : due);
  }

  @Override
  public CompletionStage<Done> cancelReminder(CallContext parent, String id) {
    return clients(parent).reminders(contract).cancel(id, WorkflowProtocol.REMINDER);
  }

  @Override
  public StepContext stepContext(
      CallContext parent,
      String id,
      String step,
      Supplier<String> key,
      String reason,
      int attempt) {
    return new StepContext(clients(parent), id, step, key, reason, attempt);
  }

  private ServiceClients clients(CallContext parent) {
    return node.forDelivery(parent, UnaryOperator.identity());
  }
}
