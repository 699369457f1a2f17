/** The implementations of {@code ServiceClients}. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.client;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
