/** The interface for the metrics of the ingress, and the limit on its log messages. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.ingress.observe;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
