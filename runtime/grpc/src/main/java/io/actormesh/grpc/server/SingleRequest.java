package io.actormesh.grpc.server;

import io.actormesh.runtime.grpc.GrpcMessage;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import java.util.function.Consumer;

/** Reads the request of a unary or server-streaming call. */
final class SingleRequest {

  /** The minimum charge for an incomplete request, which makes its fixed overhead count. */
  private static final int MIN_RESERVED_BYTES = 2048;

  /**
   * The estimated heap bytes per byte of a message, for the raw bytes, the decoded objects and the
   * encoding for a link.
   */
  private static final int EXPANSION = 8;

  private SingleRequest() {}

  /** Passes the decompressed message to the callback when the request has ended. */
  static void read(GrpcCall call, Consumer<GrpcMessage> callback) {
    AttachedRequest request = call.request;
    // The size of the complete message while the end of the request is outstanding.
    int[] held = {0};
    InboundMessages messages =
        new InboundMessages(
            call,
            "ingress.max-body",
            call.settings().requests().maxBody(),
            bytes -> reserve(request, (long) held[0] + bytes));
    Runnable onRead = request.client().body() == null ? () -> {} : startUpload(call, messages);
    messages.read(
        message -> {
          if (message == null) {
            throw Problems.badRequest("The gRPC request has no message (expected: one).");
          }
          held[0] = message.length();
          messages.read(
              second -> {
                if (second != null) {
                  throw Problems.badRequest(
                      "The gRPC request has more than one message (expected: one).");
                }
                onRead.run();
                callback.accept(decompress(request, messages, message));
              });
        });
  }

  /** Releases the concurrency permit, and returns the action that ends the upload. */
  private static Runnable startUpload(GrpcCall call, InboundMessages messages) {
    call.onEnd(messages::close);
    call.startDeadline();
    call.request.releasePermit();
    Runnable cancelTimeout = MessageTimeout.start(call, messages);
    return () -> {
      cancelTimeout.run();
      call.request.acquirePermit();
    };
  }

  private static void reserve(AttachedRequest request, long bytes) {
    request.reserveBodyMemory(Math.max(MIN_RESERVED_BYTES, bytes));
  }

  /** Decompresses a message, and charges it to the memory budget and the byte rate limit. */
  static GrpcMessage decompress(
      AttachedRequest request, InboundMessages messages, GrpcMessage message) {
    GrpcMessage plain = messages.decompress(message);
    request.reserveMessageMemory((long) EXPANSION * plain.length());
    request.onBodyRead(plain.length());
    return plain;
  }
}
