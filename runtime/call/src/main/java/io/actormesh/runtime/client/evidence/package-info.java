/** The protocol with which calling nodes exchange reports about failing nodes and endpoints. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.client.evidence;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
