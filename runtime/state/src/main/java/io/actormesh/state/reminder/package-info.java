/** The reminder table. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.reminder;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
