package io.actormesh.runtime.policy;

import org.jetbrains.annotations.ApiStatus;

/**
 * The limits of a {@link ServicePolicy.Throttle} that are set to {@code auto}. Such a limit always
 * keeps a reserve for other callers, whereas a sole caller gets all of a configured limit.
 *
 * @hidden
 */
@ApiStatus.Internal
public record AutoLimits(
    boolean callerInFlight,
    boolean instanceInFlight,
    boolean queue,
    boolean queueBytes,
    boolean instanceStreams,
    boolean movingCalls) {}
