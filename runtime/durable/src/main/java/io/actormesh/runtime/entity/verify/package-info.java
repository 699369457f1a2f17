/** Compares the snapshots of entities with a replay of their events, on request and as a sample. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.entity.verify;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
