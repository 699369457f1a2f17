/** Statements, batches and errors, independent of any table. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.sql;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
