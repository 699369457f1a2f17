/**
 * OpenTelemetry spans for ingress requests, calls, attempts and their processing by services.
 * Unused when tracing is disabled.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.tracing;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
