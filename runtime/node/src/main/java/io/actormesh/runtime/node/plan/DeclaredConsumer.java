package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.node.client.NodeClients;
import java.util.function.Function;

/**
 * A consumer that is declared on a node's builder. It is registered before the source service
 * accepts calls on this node.
 *
 * @param processor creates the processor; called once, when the node is assembled
 */
public record DeclaredConsumer(
    ConsumerSettings settings, Class<?> type, Function<NodeClients, EventProcessor> processor) {

  DeclaredConsumer withLanes(LaneSettings lanes) {
    return new DeclaredConsumer(settings.withLanes(lanes), type, processor);
  }

  DeclaredConsumer withSupersedableEvents() {
    return new DeclaredConsumer(settings.withSupersedableEvents(), type, processor);
  }
}
