/** The node's process: its state, directories, started parts and exit. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.process;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
