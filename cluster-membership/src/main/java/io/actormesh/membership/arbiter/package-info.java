/** The interface to a voter outside the mesh, which a database implements. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.arbiter;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
