/** The metadata that an actor receives from gRPC clients, and sends to them. */
@NullMarked
package io.actormesh.grpc.metadata;

import org.jspecify.annotations.NullMarked;
