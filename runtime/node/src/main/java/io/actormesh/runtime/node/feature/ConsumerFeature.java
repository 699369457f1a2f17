package io.actormesh.runtime.node.feature;

import io.actormesh.membership.Registry;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.events.admin.ConsumerMetrics;
import io.actormesh.runtime.events.admin.ConsumerServer;
import io.actormesh.runtime.events.admin.WorkflowOperations;
import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.plan.DeclaredConsumer;
import io.actormesh.runtime.node.plan.HostedLanes;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;

/** The event consumers that the application declares. */
record ConsumerFeature(
    NodePlan plan,
    DurableNode durable,
    NodeConsumers consumers,
    NodeClients nodeClients,
    ActorSystem<Void> system,
    Registry registry)
    implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    Set<String> names = new HashSet<>();
    for (DeclaredConsumer consumer : plan.consumers()) {
      String service = consumer.settings().service();
      if (!names.add(consumer.settings().name())) {
        findings.add(
            error(consumer, "the name is declared twice", "Give each consumer its own name"));
      }
      checkSource(consumer, Hosting.find(plan.declared(), service)).ifPresent(findings::add);
      if (Hosting.find(plan.hostings(), service).filter(it -> !it.stored().isEmpty()).isPresent()
          && plan.state().store().isEmpty()) {
        findings.add(
            error(
                consumer,
                "consumers require the journal of actormesh-state, but "
                    + service
                    + " does not use it",
                "Add the actormesh-state module, remove pekko.persistence.journal.plugin, and set"
                    + " actormesh.state.url"));
      }
    }
  }

  @Override
  public void install(FeatureHooks hooks) {
    hooks.started.add(
        "event consumers", StopPhase.CALLER, consumers, all -> all.stopAll(Duration.ZERO));
    for (DeclaredConsumer each : plan.consumers()) {
      if (durable.service(each.settings().service()).isPresent()) {
        EventProcessor processor = each.processor().apply(nodeClients);
        var unused = consumers.add(each.settings(), List.of(each.type()), processor);
      }
    }
    hooks.warnings("consumers", consumers::warnings);
    // A hanging handler must not use up the time of the later steps of the drain.
    hooks.onLeave(
        time -> consumers.stopAll(time.dividedBy(2)), () -> consumers.stopAll(Duration.ZERO));
    if (plan.state().store().isPresent()) {
      ConsumerServer.start(system, consumers, workflows(), nodeClients.access());
      var metrics =
          new ConsumerMetrics(
              consumers,
              consumers::recentStatus,
              consumers::anyKnown,
              registry::snapshot,
              ApplicationClock.of(system),
              durable.timers());
      hooks.metrics(metrics::writeMetrics);
      metrics.schedule();
    }
  }

  /** Returns the operations on the workflows of this node, by the names of their consumers. */
  @SuppressWarnings("unchecked") // The contract's protocol has been compared.
  private Map<String, WorkflowOperations> workflows() {
    Map<String, WorkflowOperations> workflows = new HashMap<>();
    for (Hosting<?> hosting : plan.hostings()) {
      if (hosting.contract().protocol() == WorkflowProtocol.Command.class) {
        var contract = (ServiceContract<WorkflowProtocol.Command>) hosting.contract();
        String consumer = WorkflowProtocol.consumerOf(contract.name());
        // The admin port has checked the operator's role, so the workflow calls itself.
        ServiceClients clients = nodeClients.forService(contract.name()).asService();
        workflows.put(
            consumer,
            new WorkflowOperations(
                consumer,
                consumers,
                () -> clients.client(contract),
                HostedLanes.failedInstances(nodeClients, contract),
                durable.timers()));
      }
    }
    return workflows;
  }

  private static Optional<Finding> checkSource(
      DeclaredConsumer consumer, Optional<Hosting<?>> source) {
    String service = consumer.settings().service();
    if (source.isEmpty()) {
      return Optional.of(
          error(
              consumer,
              "its source " + service + " is not hosted by this application",
              "Declare the consumer in the application that hosts "
                  + service
                  + ", and let it call this one or publish to a topic. See"
                  + " docs/how-to/event-consumers.md"));
    }
    if (source.get().stored().isEmpty()) {
      return Optional.of(
          error(
              consumer,
              "its source " + service + " is not a keyed, event-sourced service",
              "Host it with Placement.keyed(...).storing(...) and an EventSourcedBehavior"));
    }
    return Optional.empty();
  }

  private static Finding error(DeclaredConsumer consumer, String problem, String fix) {
    return Finding.error("consumer " + consumer.settings().name(), "", problem, fix);
  }
}
