/** The data plane: one connection per ordered pair of nodes, carrying calls and their replies. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.link;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
