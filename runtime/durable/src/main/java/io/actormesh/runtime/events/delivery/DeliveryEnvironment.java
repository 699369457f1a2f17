package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.tracing.Tracing;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The services of a node that all of its consumers use.
 *
 * @param random a thread-safe generator
 * @param tracing the creator of spans, or null if tracing is disabled
 * @param classLoader the context class loader of the handlers' threads
 * @param interruptAfter the time past its timeout after which a handler is interrupted, if ever
 */
public record DeliveryEnvironment(
    Timers timers,
    InstantSource clock,
    KnownHistory history,
    RandomGenerator random,
    @Nullable Tracing tracing,
    ClassLoader classLoader,
    Optional<Duration> interruptAfter) {}
