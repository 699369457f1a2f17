package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.http.CompressedBodies;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.scaladsl.coding.Coder;
import org.apache.pekko.http.scaladsl.coding.Coders;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Decompresses request bodies according to their {@code Content-Encoding} header. */
final class BodyCoding {

  private BodyCoding() {}

  /**
   * Checks that the request's {@code Content-Encoding} is supported.
   *
   * @throws InvalidRequestException if the encoding is not supported
   */
  static void check(RequestHead head) {
    String coding = head.encoding();
    if (isEncoded(head) && !CompressedBodies.isSupported(String.valueOf(coding))) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.MEDIA_TYPE,
                  "Unsupported Content-Encoding '"
                      + coding
                      + "' (expected: "
                      + CompressedBodies.SUPPORTED_CODINGS
                      + ", or none).")
              .withFix("Send the body uncompressed, or with a supported Content-Encoding."));
    }
  }

  /**
   * Decompresses a complete body. A body that is not compressed is returned unchanged.
   *
   * @param limit the maximum size of the decompressed body, in bytes
   * @return the body, or null if it exceeds the limit when it is decompressed
   * @throws InvalidRequestException if the body cannot be decompressed
   */
  static byte @Nullable [] decompress(RequestHead head, byte[] body, int limit) {
    if (body.length == 0 || !isEncoded(head)) {
      return body;
    }
    try {
      byte[] decompressed =
          CompressedBodies.decompress(String.valueOf(head.encoding()), body, limit + 1);
      return decompressed.length > limit ? null : decompressed;
    } catch (IOException e) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST, failureMessage(head) + ": " + e.getMessage() + "."));
    }
  }

  /**
   * Returns a flow that decompresses a streamed body. The flow has no size limit, because the size
   * of each element is limited downstream.
   */
  static Flow<ByteString, ByteString, NotUsed> decompressionFlow(RequestHead head) {
    if (!isEncoded(head)) {
      return Flow.create();
    }
    boolean deflate = String.valueOf(head.encoding()).equalsIgnoreCase("deflate");
    Coder coder = deflate ? Coders.Deflate() : Coders.Gzip();
    return Flow.of(ByteString.class)
        .via(coder.decoderFlow().asJava())
        .mapError(
            Throwable.class,
            failure ->
                failure instanceof EntityStreamException
                        || failure instanceof InvalidRequestException
                        || failure instanceof ClosedChannelException
                    ? failure
                    : new InvalidRequestException(
                        ProblemDetails.of(FailureCode.BAD_REQUEST, failureMessage(head) + ".")));
  }

  private static String failureMessage(RequestHead head) {
    return "Failed to decompress the request body with Content-Encoding " + head.encoding();
  }

  static boolean isEncoded(RequestHead head) {
    return head.encoding() != null && !head.encoding().equalsIgnoreCase("identity");
  }
}
