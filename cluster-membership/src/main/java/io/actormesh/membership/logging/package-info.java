/** Logging for code that must not wait for an appender. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.logging;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
