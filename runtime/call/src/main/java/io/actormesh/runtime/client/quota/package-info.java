/** The exchange of quota messages between nodes. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.quota;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
