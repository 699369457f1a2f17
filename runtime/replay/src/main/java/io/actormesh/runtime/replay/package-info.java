/** The identification of calls, by which a repeated request or delivery is recognized. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.replay;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
