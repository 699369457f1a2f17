/** The assembly of the admin port and the ingress. The modules of both are optional. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.node.port;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
