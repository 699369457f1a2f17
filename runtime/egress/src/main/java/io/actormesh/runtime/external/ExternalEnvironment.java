package io.actormesh.runtime.external;

import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.time.Timers;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus;

/**
 * The dependencies that all external services of a node share.
 *
 * @param callbacks the executor for application code
 * @param gate evaluates access rules
 * @hidden
 */
@ApiStatus.Internal
public record ExternalEnvironment(
    LinkLoops loops,
    HttpTransport transport,
    Timers timers,
    RandomGenerator random,
    Executor callbacks,
    Clients clients,
    EndpointDirectory endpoints,
    ConfiguredPolicies policies,
    AccessGate gate) {}
