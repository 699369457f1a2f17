/** The statements that create the tables and their indexes. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.schema;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
