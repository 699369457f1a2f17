/** The points at which the test kit injects seeded faults into a node. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.fault;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
