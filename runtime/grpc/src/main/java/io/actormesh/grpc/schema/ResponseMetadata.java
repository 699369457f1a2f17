package io.actormesh.grpc.schema;

import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.metadata.GrpcReply;
import io.actormesh.runtime.codec.CodecException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the metadata of the replies of one call. Written by one thread at a time. */
public final class ResponseMetadata {

  private volatile @Nullable GrpcMetadata headers;
  private volatile GrpcMetadata trailers = GrpcMetadata.empty();

  /**
   * Adds the metadata of a reply or an element, if it has any.
   *
   * @throws CodecException if a later element tries to change the headers
   */
  public void add(@Nullable Object reply) {
    if (!(reply instanceof GrpcReply<?> wrapped)) {
      return;
    }
    if (headers == null) {
      headers = wrapped.headers();
    } else if (!wrapped.headers().entries().isEmpty() && !wrapped.headers().equals(headers)) {
      throw new CodecException(
          CodecException.Problem.NOT_SERIALIZABLE,
          "An element changes the headers, which precede the first element. Use trailers instead");
    }
    if (!wrapped.trailers().entries().isEmpty()) {
      trailers = wrapped.trailers();
    }
  }

  public List<Map.Entry<String, String>> headers() {
    GrpcMetadata first = headers;
    return first == null ? List.of() : first.fields();
  }

  public List<Map.Entry<String, String>> trailers() {
    return trailers.entries().isEmpty() ? List.of() : trailers.fields();
  }
}
