/** The behaviors of a {@code DurableEntity} and of a topic. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.entity;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
