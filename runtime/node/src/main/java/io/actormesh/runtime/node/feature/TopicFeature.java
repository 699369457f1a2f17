package io.actormesh.runtime.node.feature;

import io.actormesh.membership.Registry;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.events.topic.TopicEnvironment;
import io.actormesh.runtime.node.hosting.DurableParts;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.NodeTopics;
import io.actormesh.runtime.node.process.NodeState;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.time.Timers;

/** The topics and subscriptions that the application declares. */
record TopicFeature(
    NodePlan plan,
    DurableParts durable,
    Clients clients,
    Registry registry,
    Timers timers,
    NodeState state)
    implements Feature {

  @Override
  public void install(FeatureHooks hooks) {
    NodeTopics topics = plan.topics();
    topics.bind(
        new TopicEnvironment(
            clients,
            durable.accessGate,
            plan.policies(),
            durable.consumers,
            durable.persistence.health()::database,
            registry::snapshot,
            plan.features().keyed().partitions(),
            durable.node.blocking(),
            timers,
            ApplicationClock.of(durable.node.system()),
            durable.persistence.databaseClock(),
            state::isLeaving),
        plan.hostings());
    hooks.warnings("topics", topics::warnings);
    if (!topics.isEmpty()) {
      hooks.onStart(Phase.CALLABLE, "register the subscriptions", topics::start);
    }
  }
}
