/**
 * Calls to other clusters: the protocol between clusters, and the endpoints and links of their
 * ingresses.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.remote;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
