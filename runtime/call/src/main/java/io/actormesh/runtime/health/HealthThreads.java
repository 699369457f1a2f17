package io.actormesh.runtime.health;

import io.actormesh.runtime.time.Timers;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * The executor and the timers that run health checks.
 *
 * @param checks the executor that invokes the checks, which may block its threads
 * @param random the source of jitter, which prevents nodes that were started together from running
 *     their checks at the same time
 * @hidden
 */
@ApiStatus.Internal
public record HealthThreads(Executor checks, Timers timers, RandomGenerator random) {}
