/**
 * The components of a node, wired in dependency order, and the hooks with which features join its
 * lifecycle.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.parts;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
