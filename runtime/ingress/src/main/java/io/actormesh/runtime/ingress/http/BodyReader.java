package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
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

  /**
   * How long a request waits for the rest of its body. Many clients write the headers and the body
   * separately, and a stream costs several times as much CPU time as a short request.
   */
  private static final long WAIT_MILLIS = 10;

  /** The maximum declared length of a body for which a request waits. */
  private static final int MAX_AWAITED_BYTES = 256 * 1024;

  /** The wait for the rest of the body, with the charge for the bytes that have arrived. */
  private record Wait(Future<?> timer, BufferClaim memory) {}

  private final EventExecutor loop;
  private final BodyPublisher.Input input;
  private ByteString buffered = ByteString.emptyByteString();
  private @Nullable BodyPublisher<ByteString> stream;
  private @Nullable Wait wait;
  private boolean ended;

  BodyReader(EventExecutor loop, BodyPublisher.Input input) {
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

  /**
   * Returns whether the request should wait for the rest of its body. Must be called after each
   * read cycle until the request is dispatched.
   *
   * @param length the declared length, or at most 0 if it is unknown or the client awaits a
   *     response
   * @param dispatch dispatches the request if the rest does not arrive in time
   */
  boolean awaitsRest(long length, BufferAccount account, Runnable dispatch) {
    if (length <= 0 || length > MAX_AWAITED_BYTES || account.budget().isUnderPressure()) {
      return false;
    }
    if (wait == null) {
      wait =
          new Wait(loop.schedule(dispatch, WAIT_MILLIS, TimeUnit.MILLISECONDS), account.newClaim());
    }
    wait.memory().resize(buffered.size());
    return true;
  }

  private void endWait() {
    if (wait != null) {
      wait.timer().cancel(false);
      wait.memory().close();
      wait = null;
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
    endWait();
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
    endWait();
    ByteString received = buffered;
    buffered = ByteString.emptyByteString();
    if (ended) {
      // Each reader would otherwise copy the chunks into its own array.
      return HttpEntities.create(type, received.compact());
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
