/** Verifies that all nodes that store or read a service use the same database. */
@NullMarked
@ApiStatus.Internal
package io.actormesh.runtime.durable.store;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
