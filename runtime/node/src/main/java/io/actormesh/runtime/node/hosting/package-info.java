/** The services that a node hosts, including singletons and the durable components. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.hosting;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
