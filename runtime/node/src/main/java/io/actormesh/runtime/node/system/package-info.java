/** The actor system of a node, with its configuration, serializers, dispatchers and telemetry. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.system;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
