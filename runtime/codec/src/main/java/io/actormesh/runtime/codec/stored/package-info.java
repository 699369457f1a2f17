/** The codec of stored events, states and reminders. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.codec.stored;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
