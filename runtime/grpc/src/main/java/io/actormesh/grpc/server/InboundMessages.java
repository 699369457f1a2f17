package io.actormesh.grpc.server;

import io.actormesh.runtime.grpc.GrpcDeframer;
import io.actormesh.runtime.grpc.GrpcFramingException;
import io.actormesh.runtime.grpc.GrpcMessage;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * The messages of a request. The body is read only while a message is requested, so HTTP/2 flow
 * control applies backpressure to the client. Must be used on the call's event loop.
 */
final class InboundMessages implements Subscriber<ByteString> {

  private static final ByteBuffer NO_INPUT = ByteBuffer.allocate(0);

  private final GrpcCall call;
  private final GrpcDeframer deframer;
  private final String limit;
  private final int maxBytes;
  private final IntConsumer onBuffered;
  private IntConsumer onChunk = bytes -> {};
  private ByteBuffer input = NO_INPUT;
  private @Nullable Subscription subscription;
  private @Nullable Consumer<@Nullable GrpcMessage> reader;
  private boolean ended;
  private boolean closed;

  /**
   * Subscribes to the request body.
   *
   * @param limit the name of the setting that defines {@code maxBytes}
   * @param onBuffered charges the buffer of an incomplete message to a memory budget
   */
  InboundMessages(GrpcCall call, String limit, int maxBytes, IntConsumer onBuffered) {
    this.call = call;
    this.deframer = new GrpcDeframer(maxBytes);
    this.limit = limit;
    this.maxBytes = maxBytes;
    this.onBuffered = onBuffered;
    Publisher<ByteString> body = call.request.client().body();
    if (body == null) {
      ByteString data = ((HttpEntity.Strict) call.request.http().entity()).getData();
      this.input = ByteBuffer.wrap(data.toArrayUnsafe());
      this.ended = true;
    } else {
      body.subscribe(this);
    }
  }

  /** Adds a listener for the size of each chunk that arrives. */
  void onChunk(IntConsumer listener) {
    onChunk = onChunk.andThen(listener);
  }

  /** Returns whether a read is waiting for the client. */
  boolean isWaiting() {
    return reader != null;
  }

  /** Returns the next message if it has already arrived, or else null. */
  @Nullable GrpcMessage poll() {
    try {
      GrpcMessage message = deframer.read(input);
      if (message == null && ended) {
        deframer.end();
      }
      if (message != null && message.compressed() && !call.encoding.acceptsCompressedRequests()) {
        throw Problems.badRequest(
            "The gRPC message is compressed, but the request has no grpc-encoding header.");
      }
      return message;
    } catch (GrpcFramingException fault) {
      throw Problems.framing(fault, limit, maxBytes);
    }
  }

  /**
   * Passes the next message, or null at the end of the request, to the callback. At most one read
   * may be pending. The callback does not run if the call ends first.
   */
  void read(Consumer<@Nullable GrpcMessage> callback) {
    if (closed) {
      return;
    }
    GrpcMessage message = poll();
    if (message != null || ended) {
      callback.accept(message);
      return;
    }
    input = NO_INPUT;
    reader = callback;
    onBuffered.accept(deframer.bufferedBytes());
    if (subscription != null) {
      subscription.request(1);
    }
  }

  /** Returns the decompressed message. May be called from any thread. */
  GrpcMessage decompress(GrpcMessage message) {
    try {
      return message.decompress(maxBytes);
    } catch (GrpcFramingException fault) {
      throw Problems.framing(fault, limit, maxBytes);
    }
  }

  /** Discards the rest of the request. */
  void close() {
    closed = true;
    reader = null;
    input = NO_INPUT;
    if (subscription != null && !ended) {
      subscription.cancel();
    }
  }

  @Override
  public void onSubscribe(Subscription body) {
    subscription = body;
    if (closed) {
      body.cancel();
    } else if (reader != null) {
      body.request(1);
    }
  }

  @Override
  public void onNext(ByteString chunk) {
    input = ByteBuffer.wrap(chunk.toArrayUnsafe());
    onChunk.accept(chunk.size());
    resume();
  }

  @Override
  public void onComplete() {
    ended = true;
    resume();
  }

  @Override
  public void onError(Throwable failure) {
    call.cancel();
  }

  private void resume() {
    Consumer<@Nullable GrpcMessage> waiting = reader;
    reader = null;
    if (waiting != null) {
      call.run(() -> read(waiting));
    }
  }
}
