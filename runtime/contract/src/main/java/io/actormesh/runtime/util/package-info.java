/** Small utilities that all modules share. They depend only on the JDK. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.util;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
