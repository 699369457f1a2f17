/** The roster of members, with the rules by which it allows a node to form a mesh. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.roster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
