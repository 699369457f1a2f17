/** What a node remembers of its mesh across restarts, and the file that stores it. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.known;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
