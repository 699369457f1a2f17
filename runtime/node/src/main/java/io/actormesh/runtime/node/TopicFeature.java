package io.actormesh.runtime.node;

import io.actormesh.runtime.events.topic.TopicEnvironment;
import io.actormesh.runtime.node.FeatureHooks.Phase;

/** The topics and subscriptions that the application declares. */
final class TopicFeature implements Feature {

  @Override
  public void install(NodeParts node, FeatureHooks hooks) {
    NodeTopics topics = node.plan().topics();
    DurableParts durable = node.durable();
    topics.bind(
        new TopicEnvironment(
            node.clients(),
            durable.consumers,
            durable.persistence.health()::database,
            node.registry()::snapshot,
            node.plan().application().getInt("actormesh.keyed.partitions"),
            durable.node.blocking(),
            node.timers(),
            NodeSystem.clock(),
            durable.persistence.databaseClock(),
            node.state()::isLeaving),
        node.plan().hostings());
    hooks.warnings("topics", topics::warnings);
    if (!topics.isEmpty()) {
      // A node can call the topics that it hosts only after it has announced its readiness.
      hooks.onStart(Phase.ANNOUNCED, "register the subscriptions", topics::start);
    }
  }
}
