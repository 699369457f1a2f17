/** Budgets that bound the memory and file descriptors that clients and peers can occupy. */
@CheckReturnValue
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.memory;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
