/**
 * The supervisor and interceptors that wrap a service behavior and track when each call starts and
 * finishes.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.host.actor;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
