package io.actormesh.runtime.events.topic;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.policy.Policies;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.time.Timers;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The components of a node that its topics and subscriptions use.
 *
 * @param database supplies the database, which is absent until the first keyed service has started
 * @param partitions the number of partitions of each keyed service
 * @param databaseClock the clock by which messages expire, without the offset of {@code clock}. It
 *     may block
 * @param leaving returns whether the node is shutting down
 */
public record TopicEnvironment(
    Clients clients,
    AccessGate access,
    Policies policies,
    Consumers consumers,
    Supplier<Optional<StateDatabase>> database,
    Supplier<RegistrySnapshot> registry,
    int partitions,
    Executor blocking,
    Timers timers,
    ApplicationClock clock,
    InstantSource databaseClock,
    BooleanSupplier leaving) {}
