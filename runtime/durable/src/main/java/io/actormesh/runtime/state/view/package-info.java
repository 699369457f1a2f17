/** The storage interface of views, which the {@code actormesh-state} module implements. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.state.view;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
