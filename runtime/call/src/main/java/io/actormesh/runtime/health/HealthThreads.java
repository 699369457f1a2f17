package io.actormesh.runtime.health;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * The executor and the timer that run health checks.
 *
 * @param checks the executor that invokes the checks, which may block its threads
 * @param timer schedules a short task after a delay, on threads that are never blocked
 * @param random the source of jitter, which prevents nodes that were started together from running
 *     their checks at the same time
 * @hidden
 */
@ApiStatus.Internal
public record HealthThreads(
    Executor checks, BiConsumer<Duration, Runnable> timer, RandomGenerator random) {}
