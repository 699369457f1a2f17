/** The exchange of the user, the trace and the request ID between Spring and the mesh. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.spring.request;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
