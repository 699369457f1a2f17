/** The declarations and settings of a node, validated before any component starts. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.plan;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
