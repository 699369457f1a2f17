/** The statistics of traffic mirroring, and the comparison of the replies. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.mirror;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
