/** The table of idempotency keys. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.idempotency;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
