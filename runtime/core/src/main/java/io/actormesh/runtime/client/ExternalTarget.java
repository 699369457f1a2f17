package io.actormesh.runtime.client;

import io.actormesh.runtime.access.OperationAccess;
import org.jetbrains.annotations.ApiStatus;

/**
 * The part of an {@link OperationTarget} that only an external service has.
 *
 * @hidden
 */
@ApiStatus.Internal
public record ExternalTarget(ExternalDestination.Discovery discovery, OperationAccess access) {}
