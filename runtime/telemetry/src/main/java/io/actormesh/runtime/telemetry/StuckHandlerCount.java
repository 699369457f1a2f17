package io.actormesh.runtime.telemetry;

import org.jetbrains.annotations.ApiStatus;

/**
 * The number of stuck handlers of one operation on this node.
 *
 * @hidden
 */
@ApiStatus.Internal
public record StuckHandlerCount(String service, String operation, int handlers) {}
