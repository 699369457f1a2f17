/** The interface to a platform's record of the processes that may belong to a mesh. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.roster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
