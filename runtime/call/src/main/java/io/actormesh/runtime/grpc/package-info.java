/**
 * The parts of the gRPC protocol that need no protobuf library: status codes, headers and message
 * framing.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.grpc;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
