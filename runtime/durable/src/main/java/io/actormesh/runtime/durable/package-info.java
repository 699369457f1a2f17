/** The database, the reminders and the idempotency keys of a node's keyed services. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.durable;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
