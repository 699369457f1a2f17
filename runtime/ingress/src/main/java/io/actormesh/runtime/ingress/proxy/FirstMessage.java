package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.grpc.GrpcMessage;
import org.apache.pekko.util.ByteString;

/**
 * The progress of a body through its first gRPC message. The proxy has no descriptors, so this is
 * how it tells a large unary call from a streaming one. Not thread-safe.
 */
final class FirstMessage {

  private long receivedBytes;
  private long length;

  void add(ByteString chunk) {
    // The prefix has one byte of flags, followed by the length.
    for (int i = receivedBytes == 0 ? 1 : 0;
        i < chunk.size() && receivedBytes + i < GrpcMessage.PREFIX_LENGTH;
        i++) {
      length = length << Byte.SIZE | Byte.toUnsignedInt(chunk.apply(i));
    }
    receivedBytes += chunk.size();
  }

  /** Returns whether the message has begun but not ended. */
  boolean isPartial() {
    return receivedBytes > 0 && !isComplete();
  }

  boolean isComplete() {
    return receivedBytes >= GrpcMessage.PREFIX_LENGTH + length;
  }

  /** Returns whether a second message has begun. */
  boolean isFollowed() {
    return receivedBytes > GrpcMessage.PREFIX_LENGTH + length;
  }
}
