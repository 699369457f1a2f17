package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The effective settings of a call, resolved from the call options, the client, the call context
 * and the policy.
 *
 * @param nowNanos the time at which the call was created
 * @param deadlineNanos the time at which the call times out
 * @param identity the identity on whose behalf the call is made, or null
 * @param flow the value of {@link CallOptions#flow}
 * @param route the value of {@link CallOptions#route}
 * @param metered whether the ingress has counted the bytes of the call, as for its generated routes
 * @param parentContext the parent call on whose behalf the call is made, or null
 * @param earlierAttempts the number of earlier attempts of the parent call
 * @hidden
 */
@ApiStatus.Internal
public record CallSettings(
    String caller,
    Priority priority,
    long nowNanos,
    long deadlineNanos,
    @Nullable TraceContext trace,
    @Nullable String identity,
    int flow,
    @Nullable String route,
    boolean metered,
    Baggage baggage,
    @Nullable Session session,
    int earlierAttempts,
    @Nullable CallContext parentContext,
    ServicePolicy service,
    OperationPolicy policy) {}
