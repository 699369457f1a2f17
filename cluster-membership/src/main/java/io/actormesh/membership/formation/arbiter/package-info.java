/**
 * The formation rules that depend on the database: those of the arbiter, and the check for other
 * meshes in it.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.formation.arbiter;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
