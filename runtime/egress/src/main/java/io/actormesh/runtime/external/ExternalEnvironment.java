package io.actormesh.runtime.external;

import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * The dependencies that all external services of a node share.
 *
 * @param timer the scheduler for delayed tasks, which must be short and must not block
 * @param callbacks the executor for application code
 * @param gate evaluates access rules
 * @hidden
 */
@ApiStatus.Internal
public record ExternalEnvironment(
    LinkLoops loops,
    HttpTransport transport,
    Ticker ticker,
    RandomGenerator random,
    BiConsumer<Duration, Runnable> timer,
    Executor callbacks,
    Clients clients,
    EndpointDirectory endpoints,
    ConfiguredPolicies policies,
    AccessGate gate) {}
