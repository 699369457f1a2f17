/**
 * The client with which actors call external gRPC services. Start with {@link
 * io.actormesh.grpc.client.GrpcClient}.
 */
@NullMarked
package io.actormesh.grpc.client;

import org.jspecify.annotations.NullMarked;
