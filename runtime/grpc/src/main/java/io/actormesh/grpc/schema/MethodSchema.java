package io.actormesh.grpc.schema;

import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.grpc.metadata.GrpcReply;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.contract.Operation;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC method of an operation, with the codecs of its messages. Immutable and thread-safe.
 *
 * <p>The decoding methods take one uncompressed message without the gRPC prefix, and do not retain
 * the array. All methods report invalid data with a {@link CodecException} that names the field.
 *
 * @param <C> the service's protocol
 */
public interface MethodSchema<C> {

  Operation<C> operation();

  /** Returns the name of the method, such as {@code Greet}. */
  String name();

  /** Returns the HTTP/2 path of the method, such as {@code /greeter.v1.Greeter/Greet}. */
  String path();

  /**
   * Returns whether the first message of a client stream is a head, which carries the components
   * other than the stream. If not, every message is an element.
   */
  boolean hasHead();

  /**
   * Decodes the request of a unary or server-streaming call, or the head of a client stream. For a
   * client stream without a head, pass an empty array. The reply reference of the result is null,
   * and its streamed argument is a placeholder; see {@link Operation#withArgument}.
   *
   * @param metadata the values of the components that the call's metadata sets, by component name
   */
  C decodeRequest(byte[] bytes, int offset, int length, Map<String, List<String>> metadata);

  /**
   * Decodes a request whose message may have a component for all of the call's metadata.
   *
   * @param bound the values of the components that single entries set, by component name
   */
  default C decodeRequest(
      byte[] bytes,
      int offset,
      int length,
      Map<String, List<String>> bound,
      Supplier<GrpcMetadata> all) {
    return decodeRequest(bytes, offset, length, bound);
  }

  /** Returns whether the reply or its elements are {@link GrpcReply} instances. */
  default boolean repliesWithMetadata() {
    return false;
  }

  /**
   * Fails if a route binds the entity key to a component whose value in the message differs from
   * the key. Over HTTP both come from one path parameter, so an entity can rely on their equality.
   */
  void checkKey(C message, String key);

  /**
   * Decodes an element of a client stream. Fails if the message sets {@code head}, which only the
   * first message may do.
   */
  Object decodeElement(byte[] bytes, int offset, int length);

  /**
   * Encodes the reply, or an element if the reply is a stream.
   *
   * @param reply the value, without its {@code StatusReply}; ignored for a one-way operation
   * @param headroom the number of zero bytes that precede the message in the result, in which the
   *     caller can write the gRPC prefix
   */
  byte[] encodeReply(@Nullable Object reply, int headroom);
}
