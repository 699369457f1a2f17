/**
 * Traffic rules, which determine the endpoints of a service that may receive a call. The classes
 * operate on immutable snapshots and do not depend on actors.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.router.traffic;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
