/** A node's membership, links and endpoints. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.network;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
