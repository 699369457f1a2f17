/** Admission control, limits and idle timeouts for client connections, and header syntax. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.ingress.connection;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
