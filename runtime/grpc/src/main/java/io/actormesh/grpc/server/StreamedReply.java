package io.actormesh.grpc.server;

import io.actormesh.runtime.ingress.request.OpenStream;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Sends a {@link Source} as the reply of a call. Its mutable state belongs to the event loop. */
final class StreamedReply implements Subscriber<ByteString> {

  /** The size up to which messages are combined while the previous write is in progress. */
  private static final int MAX_CHUNK_BYTES = 16 * 1024;

  private final GrpcCall call;
  private final OpenStream stream;
  private @Nullable OutboundMessages messages;
  private @Nullable Subscription subscription;
  private boolean requested;

  /** The source's failure, which is reported after the elements that preceded it. */
  private volatile @Nullable Throwable failure;

  private StreamedReply(GrpcCall call, OpenStream stream, boolean deferred) {
    this.call = call;
    this.stream = stream;
    this.messages = deferred ? null : call.startReplies(this::requestChunk);
    call.onEnd(this::cancel);
  }

  /**
   * Starts the response and runs the source.
   *
   * @param encoder returns an element as a framed message, on the stream's thread
   * @param deferred whether the response starts only with the first element, which has its headers
   */
  static void send(
      GrpcCall call,
      Source<Object, NotUsed> source,
      Function<Object, byte[]> encoder,
      boolean deferred) {
    OpenStream stream = call.openStream();
    StreamedReply reply = new StreamedReply(call, stream, deferred);
    source
        .via(stream.throttle())
        .map(
            element -> {
              byte[] frame = encoder.apply(element);
              stream.recordElementsSent(1);
              return ByteString.fromArrayUnsafe(frame);
            })
        .recoverWith(
            new PFBuilder<Throwable, Graph<SourceShape<ByteString>, NotUsed>>()
                .matchAny(reply::defer)
                .build())
        .batchWeighted(
            MAX_CHUNK_BYTES, frame -> (long) frame.size(), frame -> frame, ByteString::concat)
        .runWith(Sink.fromSubscriber(reply), call.context.system());
  }

  private Source<ByteString, NotUsed> defer(Throwable cause) {
    failure = cause;
    return Source.empty();
  }

  private void requestChunk() {
    if (subscription != null && !requested && (messages == null || messages.isReady())) {
      requested = true;
      subscription.request(1);
    }
  }

  private void cancel() {
    if (subscription != null) {
      subscription.cancel();
    }
  }

  @Override
  public void onSubscribe(Subscription source) {
    call.execute(
        () -> {
          subscription = source;
          if (call.isOpen()) {
            requestChunk();
          } else {
            source.cancel();
          }
        });
  }

  @Override
  public void onNext(ByteString chunk) {
    call.post(
        () -> {
          requested = false;
          stream.recordBytesSent(chunk.size());
          if (messages == null) {
            messages = call.startReplies(this::requestChunk);
          }
          messages.send(chunk);
        });
  }

  @Override
  public void onError(Throwable cause) {
    call.post(() -> call.fail(Problems.ofReplyStream(cause)));
  }

  @Override
  public void onComplete() {
    Throwable cause = failure;
    if (cause == null) {
      call.post(call::complete);
    } else {
      onError(cause);
    }
  }
}
