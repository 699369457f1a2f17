package io.actormesh.runtime.client;

import org.jetbrains.annotations.ApiStatus;
import io.actormesh.runtime.access.OperationAccess;

/**
 * The part of an {@link OperationTarget} that only an external service has.
 *
 * @hidden
 */
@ApiStatus.Internal
public record ExternalTarget(ExternalDestination.Discovery discovery, OperationAccess access) {}
