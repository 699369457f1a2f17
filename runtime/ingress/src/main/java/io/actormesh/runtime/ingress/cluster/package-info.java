/** The receiving side of calls from other clusters. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.ingress.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
