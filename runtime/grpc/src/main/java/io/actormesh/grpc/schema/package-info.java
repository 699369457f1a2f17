/**
 * Maps service contracts to Protocol Buffers: the {@code .proto} text, the descriptors for server
 * reflection, and the codecs of requests and replies. Start with {@link
 * io.actormesh.grpc.schema.ServiceSchema}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.grpc.schema;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
