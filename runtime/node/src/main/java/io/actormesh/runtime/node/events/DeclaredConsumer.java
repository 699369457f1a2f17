package io.actormesh.runtime.node.events;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.node.NodeClients;
import java.util.function.Function;

/**
 * A consumer that is declared on a node's builder. It is registered before the source service
 * accepts calls on this node.
 *
 * @param processor creates the processor; called once, when the node is assembled
 */
public record DeclaredConsumer(
    ConsumerSettings settings, Class<?> type, Function<NodeClients, EventProcessor> processor) {}
