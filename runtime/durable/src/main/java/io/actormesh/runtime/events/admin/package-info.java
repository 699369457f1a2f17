/** The inspection and management of the event consumers of a mesh, from any node. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.events.admin;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
