package io.actormesh.runtime.stream;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.link.stream.RejectedStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;
import java.util.concurrent.Flow;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Publishes a user's source to a link. The source is materialized once, when the link subscribes,
 * and is backpressured by the link's demand. Elements are encoded on the stream's thread. If the
 * owner has already aborted the stream, the source is not materialized, and the owner is
 * responsible for discarding it.
 */
public final class ElementPublisher implements Flow.Publisher<ByteBuf> {

  private final Source<Object, NotUsed> source;
  private final StreamLifecycle lifecycle;
  private final StreamRunner runner;
  private final Encoding encoding;

  /**
   * The settings for encoding elements into buffers.
   *
   * @param maxBytes the maximum size of an encoded element, in bytes
   */
  public record Encoding(ElementCodec codec, ByteBufAllocator buffers, int maxBytes) {}

  /** Creates a publisher for a source. */
  public ElementPublisher(
      Source<Object, NotUsed> source,
      StreamLifecycle lifecycle,
      StreamRunner runner,
      Encoding encoding) {
    this.source = source;
    this.lifecycle = lifecycle;
    this.runner = runner;
    this.encoding = encoding;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> subscriber) {
    ElementOutput output = new ElementOutput(lifecycle, encoding, subscriber);
    Optional<RuntimeException> rejection = lifecycle.claim(output::abort);
    if (rejection.isPresent()) {
      fail(subscriber, rejection.get());
    } else {
      runner.run(source, Sink.fromGraph(output), cause -> onStartFailed(subscriber, cause));
    }
  }

  private void onStartFailed(Flow.Subscriber<? super ByteBuf> subscriber, Throwable cause) {
    StreamFailure failure = lifecycle.onProducerFailed(cause);
    lifecycle.terminate(failure.fault());
    fail(subscriber, failure);
  }

  private static void fail(Flow.Subscriber<? super ByteBuf> subscriber, Throwable failure) {
    RejectedStream.fail(
        subscriber,
        failure instanceof StreamFailure
            ? failure
            : new StreamFailure(StreamFault.INTERNAL, failure.toString()));
  }
}
