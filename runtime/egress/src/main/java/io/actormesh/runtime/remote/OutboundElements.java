package io.actormesh.runtime.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.link.StreamFailure;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Sends a stream to another cluster, within the credit that its reader has granted. The subscriber
 * methods may be called from any thread. All state is confined to the event loop.
 */
final class OutboundElements implements Flow.Subscriber<ByteBuf> {

  /** The maximum number of elements that are requested from the producer at once. */
  private static final int MAX_BATCH = 64;

  private final FrameOutput output;
  private final Flow.Publisher<ByteBuf> source;
  private final Queue<byte[]> queue = new ArrayDeque<>();
  private Flow.@Nullable Subscription subscription;
  private @Nullable StreamFailure failure;
  private long credit;
  private long queuedBytes;
  private int requested;
  private int batch = 1;

  /** The highest cost among the elements of the current batch. */
  private long maxCost = 1;

  private boolean subscribed;
  private boolean committed;
  private boolean sourceEnded;
  private boolean ended;

  OutboundElements(FrameOutput output, Flow.Publisher<ByteBuf> source) {
    this.output = output;
    this.source = source;
  }

  boolean isEnded() {
    return ended;
  }

  long bufferedBytes() {
    return queuedBytes;
  }

  /** Starts the producer. Until then, another attempt can use the same stream. */
  void subscribe() {
    if (!subscribed) {
      subscribed = true;
      source.subscribe(this);
    }
  }

  /** Records that no other attempt will use the stream, so a cancellation must reach its source. */
  void commit() {
    committed = true;
    if (ended) {
      subscribe();
    }
  }

  void onCredit(int bytes) {
    if (!ended) {
      credit += bytes;
      subscribe();
    }
  }

  /** Cancels the producer and discards the unsent elements. */
  void cancel() {
    ended = true;
    queue.clear();
    queuedBytes = 0;
    if (subscription != null) {
      subscription.cancel();
    } else if (committed) {
      subscribe();
    }
  }

  /** Cancels the producer, and fails the reader after the elements that it has been sent. */
  void abort(StreamFailure cause) {
    if (!ended) {
      sendError(cause);
      cancel();
    }
  }

  /** Sends the elements for which there is credit, and then requests more or ends the stream. */
  void pump() {
    while (!queue.isEmpty() && credit > 0 && output.isWritable()) {
      byte[] element = queue.remove();
      queuedBytes -= element.length;
      credit -= InboundElements.cost(element.length);
      output.send(ClusterFrame.ELEMENT, element);
    }
    if (ended || !queue.isEmpty()) {
      return;
    }
    if (sourceEnded) {
      ended = true;
      if (failure == null) {
        output.send(ClusterFrame.END);
      } else {
        sendError(failure);
      }
    } else if (subscription != null && requested == 0 && credit > 0) {
      requested = (int) Math.max(1, Math.min(batch, credit / maxCost));
      batch = Math.min(MAX_BATCH, 2 * requested);
      maxCost = 1;
      subscription.request(requested);
    }
  }

  private void sendError(StreamFailure cause) {
    byte[] detail = cause.detail().getBytes(UTF_8);
    int length = Math.min(detail.length, ClusterChannel.MAX_CONTROL_BYTES - 1);
    output.send(
        ClusterFrame.ERROR,
        ByteBuffer.allocate(1 + length)
            .put((byte) cause.fault().number())
            .put(detail, 0, length)
            .array());
  }

  @Override
  public void onSubscribe(Flow.Subscription producer) {
    output.post(
        () -> {
          subscription = producer;
          if (ended) {
            producer.cancel();
          }
        });
  }

  @Override
  public void onNext(ByteBuf element) {
    byte[] bytes = ByteBufUtil.getBytes(element);
    element.release();
    output.post(
        () -> {
          requested--;
          maxCost = Math.max(maxCost, InboundElements.cost(bytes.length));
          if (!ended) {
            queue.add(bytes);
            queuedBytes += bytes.length;
          }
        });
  }

  @Override
  public void onError(Throwable cause) {
    output.post(
        () -> {
          failure = StreamFailure.of(cause);
          sourceEnded = true;
        });
  }

  @Override
  public void onComplete() {
    output.post(() -> sourceEnded = true);
  }
}
