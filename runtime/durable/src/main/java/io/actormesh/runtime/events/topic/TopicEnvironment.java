package io.actormesh.runtime.events.topic;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.state.StateDatabase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The components of a node that its topics and subscriptions use.
 *
 * @param database supplies the database, which is absent until the first keyed service has started
 * @param partitions the number of partitions of each keyed service
 * @param timer schedules non-blocking tasks
 * @param leaving returns whether the node is shutting down
 */
public record TopicEnvironment(
    Clients clients,
    Consumers consumers,
    Supplier<Optional<StateDatabase>> database,
    Supplier<RegistrySnapshot> registry,
    int partitions,
    Executor blocking,
    BiConsumer<Duration, Runnable> timer,
    Ticker ticker,
    InstantSource clock,
    BooleanSupplier leaving) {}
