package io.actormesh.runtime.ingress.http;

import io.netty.buffer.ByteBuf;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Collects the body of a request. A body that is complete when the request is dispatched becomes a
 * strict entity; any other body becomes a streamed entity. Must be used on the connection's event
 * loop.
 */
final class BodyReader {

  private final Executor loop;
  private final BodyPublisher.Input input;
  private ByteString buffered = ByteString.emptyByteString();
  private @Nullable BodyPublisher<ByteString> stream;
  private boolean ended;

  BodyReader(Executor loop, BodyPublisher.Input input) {
    this.loop = loop;
    this.input = input;
  }

  void add(ByteBuf chunk) {
    int length = chunk.readableBytes();
    if (length == 0) {
      return;
    }
    byte[] copy = new byte[length];
    chunk.readBytes(copy);
    ByteString bytes = ByteString.fromArrayUnsafe(copy);
    if (stream != null) {
      stream.publish(bytes);
    } else {
      buffered = buffered.isEmpty() ? bytes : buffered.concat(bytes);
    }
  }

  void end() {
    ended = true;
    if (stream != null) {
      stream.complete();
    }
  }

  /** Fails the body stream because the rest of the body is malformed. */
  void fail(String reason) {
    fail(() -> new EntityStreamException(new ErrorInfo(reason, "")));
  }

  /** Fails an incomplete body stream because the connection or the HTTP/2 stream was closed. */
  void truncate() {
    fail(ClosedChannelException::new);
  }

  /**
   * Fails the body stream if it is still open. The exception is created lazily, because its stack
   * trace costs a fifth of the CPU time of a request.
   */
  private void fail(Supplier<Exception> cause) {
    if (!ended && stream != null) {
      ended = true;
      stream.fail(cause.get());
    }
  }

  /** Returns the publisher of a streamed entity, or null if the entity is strict. */
  @Nullable BodyPublisher<ByteString> publisher() {
    return stream;
  }

  boolean isEnded() {
    return ended;
  }

  /** Returns whether the request is known to have no body. */
  boolean isAbsent() {
    return ended && buffered.isEmpty();
  }

  boolean isEmpty() {
    return buffered.isEmpty();
  }

  /**
   * Returns the body as an entity. Must be called only once.
   *
   * @param length the declared {@code Content-Length}, or a value of at most 0 if the length is
   *     unknown
   */
  RequestEntity entity(ContentType type, long length) {
    ByteString received = buffered;
    buffered = ByteString.emptyByteString();
    if (ended) {
      return HttpEntities.create(type, received);
    }
    BodyPublisher<ByteString> rest = new BodyPublisher<>(loop, ByteString::size, input);
    stream = rest;
    if (!received.isEmpty()) {
      rest.publish(received);
    }
    Source<ByteString, ?> source = Source.fromPublisher(rest);
    return length > 0
        ? HttpEntities.create(type, length, source)
        : HttpEntities.createChunked(type, source);
  }
}
