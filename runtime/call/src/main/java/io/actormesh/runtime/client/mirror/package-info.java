/**
 * Traffic mirroring, which sends a copy of a call to other endpoints and records how the replies
 * differ.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.mirror;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
