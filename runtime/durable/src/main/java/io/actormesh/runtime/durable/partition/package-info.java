/** The allocation of the partitions of keyed services to nodes, and their handoff. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.durable.partition;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
