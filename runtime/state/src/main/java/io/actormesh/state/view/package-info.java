/** The tables of views, and their queries. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.view;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
