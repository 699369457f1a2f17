/** The assembly of an ingress, and the dispatch of each request to its route. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.ingress.server;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
