/**
 * The entity actors of keyed services: delivery by key, passivation, and the partitions that this
 * node holds.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.keyed;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
