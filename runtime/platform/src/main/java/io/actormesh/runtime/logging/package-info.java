/** Logging that does not wait for an appender, and I/O that tracing agents do not record. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.logging;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
