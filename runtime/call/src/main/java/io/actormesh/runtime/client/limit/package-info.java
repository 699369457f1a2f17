/** The per-caller rate and byte limits that a node applies to its outbound calls. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.limit;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
