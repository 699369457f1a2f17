/**
 * The checks that the members of a mesh have one database, and that each service on it has one
 * mesh.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.membership.database;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
