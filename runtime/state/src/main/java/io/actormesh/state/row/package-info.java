/** The rows that both the journal and the consumers access. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.row;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
