/**
 * The queue for calls that have no available endpoint, and the rules that decide how long such
 * calls may wait.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.waiting;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
