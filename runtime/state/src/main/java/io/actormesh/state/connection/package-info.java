/**
 * Connections and pools, with the checks that a connection passes: the database's identity, its
 * role and its tables.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.connection;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
