/** Carries the context of a request from its handler to the work that continues it. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.context;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
