package io.actormesh.grpc.client;

import com.google.protobuf.InvalidProtocolBufferException;
import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.GrpcDeframer;
import io.actormesh.runtime.grpc.GrpcFramingException;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Decodes the messages and the status of one response. Not thread-safe. */
final class ResponseDecoder<R> {

  private final String service;
  private final GrpcMethod<R> method;
  private final UpstreamResponse response;
  private final int maxBytes;
  private final GrpcDeframer deframer;

  ResponseDecoder(String service, GrpcMethod<R> method, UpstreamResponse response, int maxBytes) {
    this.service = service;
    this.method = method;
    this.response = response;
    this.maxBytes = maxBytes;
    this.deframer = new GrpcDeframer(maxBytes);
  }

  /** Returns the only message of a complete response. */
  R single() {
    checkStatus(response.trailers());
    List<R> messages = read(response.body());
    end();
    if (messages.size() != 1) {
      throw failure(
          FailureCode.REPLY_NOT_READABLE,
          "Received "
              + messages.size()
              + " response messages (expected: 1). Use GrpcClient.stream for a streaming method.");
    }
    return messages.get(0);
  }

  /** Returns the messages as a stream that fails if the status is not OK. */
  Source<R, NotUsed> stream() {
    if (response.status() != 200) {
      checkStatus(response.trailers());
    }
    ResponseStream body = response.stream();
    Source<ByteString, NotUsed> chunks =
        body == null ? Source.single(response.body()) : Source.fromPublisher(body);
    // An empty element marks the end, so that the status is checked after the last message.
    return chunks
        .map(Optional::of)
        .concat(Source.single(Optional.empty()))
        .mapConcat(
            chunk -> {
              if (chunk.isPresent()) {
                return read(chunk.get());
              }
              checkStatus(body == null ? response.trailers() : body.trailers());
              end();
              return List.of();
            })
        .mapError(
            UpstreamFailure.class,
            lost ->
                failure(
                    FailureCode.ENDPOINT_LOST,
                    "The response stream was interrupted: " + lost.getMessage() + "."));
  }

  private List<R> read(ByteString chunk) {
    List<R> messages = new ArrayList<>(1);
    ByteBuffer input = chunk.asByteBuffer();
    try {
      for (GrpcMessage next = deframer.read(input); next != null; next = deframer.read(input)) {
        GrpcMessage plain = next.decompress(maxBytes);
        messages.add(method.parser().parseFrom(plain.bytes(), plain.offset(), plain.length()));
      }
    } catch (GrpcFramingException e) {
      throw invalidFraming(e);
    } catch (InvalidProtocolBufferException e) {
      throw failure(
          FailureCode.REPLY_NOT_READABLE,
          "Failed to parse the response message: " + e.getMessage());
    }
    return messages;
  }

  private void end() {
    try {
      deframer.end();
    } catch (GrpcFramingException e) {
      throw invalidFraming(e);
    }
  }

  private void checkStatus(HttpHeaders received) {
    // A response without messages may carry its status in the headers.
    HttpHeaders trailers = received.contains(GrpcHeaders.STATUS) ? received : response.headers();
    String value = trailers.get(GrpcHeaders.STATUS);
    String call = "The call to " + method + " of " + service;
    if (value == null) {
      String description =
          "the response has HTTP status " + response.status() + " and no gRPC status";
      throw new GrpcException(call, codeOf(response.status()), description, trailers);
    }
    GrpcStatus status = GrpcStatus.parse(value);
    if (status != GrpcStatus.OK) {
      String description = GrpcHeaders.decodeMessage(trailers.get(GrpcHeaders.MESSAGE, ""));
      throw new GrpcException(call, GrpcCode.valueOf(status.name()), description, trailers);
    }
  }

  /** Returns the code that gRPC's specification assigns to the HTTP status of an intermediary. */
  private static GrpcCode codeOf(int httpStatus) {
    return switch (httpStatus) {
      case 400 -> GrpcCode.INTERNAL;
      case 401 -> GrpcCode.UNAUTHENTICATED;
      case 403 -> GrpcCode.PERMISSION_DENIED;
      case 404 -> GrpcCode.UNIMPLEMENTED;
      case 429, 502, 503, 504 -> GrpcCode.UNAVAILABLE;
      default -> GrpcCode.UNKNOWN;
    };
  }

  private MeshFailure invalidFraming(GrpcFramingException e) {
    return e.isTooLarge()
        ? failure(FailureCode.REPLY_TOO_LARGE, e.getMessage() + " Increase external.max-reply.")
        : failure(FailureCode.REPLY_NOT_READABLE, String.valueOf(e.getMessage()));
  }

  private MeshFailure failure(FailureCode code, String message) {
    return MeshFailure.of(
        new FailureDetail(
            code, service, method.operation(), message, List.of(), Started.YES, null));
  }
}
