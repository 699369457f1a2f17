/**
 * The implementation of the builder and the node: the startup sequence, the drain and the training
 * run.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.assembly;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
