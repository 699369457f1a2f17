/**
 * Access control for the services that this node hosts, and the external services that it calls. A
 * policy's rules are evaluated once per caller, so each call only needs to look up the cached
 * decision.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.access;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
