/**
 * The capabilities of a node. Each validates the plan, and registers its startup steps, warnings
 * and stop actions.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.feature;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
