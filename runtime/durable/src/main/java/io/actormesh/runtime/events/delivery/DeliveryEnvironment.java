package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.tracing.Tracing;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The services of a node that all of its consumers use.
 *
 * @param random a thread-safe generator
 * @param timer schedules non-blocking tasks
 * @param tracing the creator of spans, or null if tracing is disabled
 * @param classLoader the context class loader of the handlers' threads
 */
public record DeliveryEnvironment(
    Ticker ticker,
    InstantSource clock,
    RandomGenerator random,
    BiConsumer<Duration, Runnable> timer,
    @Nullable Tracing tracing,
    ClassLoader classLoader) {}
