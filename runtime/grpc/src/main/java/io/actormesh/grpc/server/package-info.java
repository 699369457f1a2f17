/** Serves exposed contracts, health checks and reflection as gRPC services on the ingress port. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.grpc.server;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
