/** The serving side of deduplicated operations, whose keys commit together with their events. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.keyed.dedup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
