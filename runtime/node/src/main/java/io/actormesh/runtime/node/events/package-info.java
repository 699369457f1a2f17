/** The wiring of event consumers into a node. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.events;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
