/** Proxies requests from the ingress to external HTTP and gRPC services. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.ingress.proxy;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
