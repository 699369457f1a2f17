/** The rules for all files that contain tokens, passwords or keys. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.secrets;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
