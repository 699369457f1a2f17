package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.ingress.problem.GrpcResponses;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.IngressSettings;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * The content type and compression of a call. Replies are compressed only for a client that
 * compresses its requests, because most clients accept gzip without wanting to pay for it.
 */
final class CallEncoding {

  private static final String GZIP = "gzip";
  private static final int MIN_COMPRESSED_BYTES = 1024;
  private static final HttpHeader ACCEPT = RawHeader.create(GrpcHeaders.ACCEPT_ENCODING, GZIP);
  private static final HttpResponse PLAIN =
      HttpResponse.create().withHeaders(List.of(GrpcResponses.CONTENT_TYPE, ACCEPT));
  private static final HttpResponse COMPRESSED =
      PLAIN.addHeader(RawHeader.create(GrpcHeaders.ENCODING, GZIP));

  private final boolean gzipRequests;
  private final int maxReplyBytes;
  private final boolean gzipReplies;

  /** Reads the request's headers, and throws if the request is not supported. */
  CallEncoding(AttachedRequest request, IngressSettings settings) {
    checkContentType(request);
    String encoding = "identity";
    boolean accepted = true;
    for (HttpHeader header : request.http().getHeaders()) {
      if (header.is(GrpcHeaders.ENCODING)) {
        encoding = header.value();
      } else if (header.is(GrpcHeaders.ACCEPT_ENCODING)) {
        accepted = header.value().contains(GZIP);
      }
    }
    this.gzipRequests = encoding.equals(GZIP);
    if (!gzipRequests && !encoding.equals("identity")) {
      request.exchange.addResponseHeader(ACCEPT);
      throw Problems.of(
          FailureCode.MEDIA_TYPE,
          "Unsupported grpc-encoding '" + encoding + "' (expected: gzip or identity).");
    }
    this.gzipReplies = gzipRequests && accepted && settings.http().compression();
    this.maxReplyBytes = settings.security().limits().response();
  }

  private static void checkContentType(AttachedRequest request) {
    if (request.http().method() != HttpMethods.POST) {
      throw Problems.of(FailureCode.METHOD_NOT_ALLOWED, "A gRPC request must use the method POST.");
    }
    String type = String.valueOf(request.client().contentType());
    if (type.length() > GrpcHeaders.CONTENT_TYPE.length()) {
      String format = type.substring(GrpcHeaders.CONTENT_TYPE.length()).split(";", -1)[0].strip();
      if (!format.isEmpty() && !format.toLowerCase(Locale.ROOT).equals("+proto")) {
        throw Problems.of(
            FailureCode.MEDIA_TYPE,
            "Unsupported content type '" + type + "' (expected: application/grpc+proto).");
      }
    }
  }

  boolean acceptsCompressedRequests() {
    return gzipRequests;
  }

  /** Returns a response with gRPC's headers and no body. */
  HttpResponse response() {
    return gzipReplies ? COMPRESSED : PLAIN;
  }

  /** Returns whether {@link #frame} compresses a message of the given size. */
  boolean compresses(int bytes) {
    return gzipReplies && bytes >= MIN_COMPRESSED_BYTES;
  }

  /**
   * Returns a reply with its prefix. May be called from any thread.
   *
   * @param message the reply, preceded by {@link GrpcMessage#PREFIX_LENGTH} zero bytes
   */
  byte[] frame(byte[] message) {
    int length = message.length - GrpcMessage.PREFIX_LENGTH;
    if (length > maxReplyBytes) {
      throw Problems.limit(
          FailureCode.REPLY_TOO_LARGE,
          "The reply of " + length + " bytes exceeds the limit of " + maxReplyBytes + " bytes.",
          "ingress.max-response",
          maxReplyBytes);
    }
    return compresses(length) ? GrpcMessage.frameCompressed(message) : GrpcMessage.frame(message);
  }
}
