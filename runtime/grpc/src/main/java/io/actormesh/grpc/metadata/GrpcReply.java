package io.actormesh.grpc.metadata;

import static java.util.Objects.requireNonNull;

/**
 * A response message with metadata. An operation that {@linkplain
 * io.actormesh.grpc.proto.ProtoService implements a method} can use it as the type of its reply, or
 * of the elements of its reply stream.
 *
 * @param headers the initial metadata. In a stream, the first element sets it, and later elements
 *     must have the same or none
 * @param trailers the metadata that accompanies the status {@code OK}. In a stream, the last
 *     element that has any sets it
 * @param <T> the generated class of the response
 */
public record GrpcReply<T>(T message, GrpcMetadata headers, GrpcMetadata trailers) {

  /** Requires all components. */
  public GrpcReply {
    requireNonNull(message, "message");
    requireNonNull(headers, "headers");
    requireNonNull(trailers, "trailers");
  }

  /** Returns a reply without metadata. */
  public static <T> GrpcReply<T> of(T message) {
    return new GrpcReply<>(message, GrpcMetadata.empty(), GrpcMetadata.empty());
  }

  /** Returns a copy with the given initial metadata. */
  public GrpcReply<T> withHeaders(GrpcMetadata metadata) {
    return new GrpcReply<>(message, metadata, trailers);
  }

  /** Returns a copy with the given trailing metadata. */
  public GrpcReply<T> withTrailers(GrpcMetadata metadata) {
    return new GrpcReply<>(message, headers, metadata);
  }
}
