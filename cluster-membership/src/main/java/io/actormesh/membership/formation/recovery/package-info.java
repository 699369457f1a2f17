/**
 * The operator's declaration that nodes are lost, with which a minority can form the mesh again.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.recovery;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
