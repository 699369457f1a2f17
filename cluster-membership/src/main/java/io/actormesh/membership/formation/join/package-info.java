/**
 * The processes that find contact points and join through them. Start with {@link
 * io.actormesh.membership.formation.join.Joiner}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.join;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
