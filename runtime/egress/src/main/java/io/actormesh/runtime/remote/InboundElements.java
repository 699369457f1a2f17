package io.actormesh.runtime.remote;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Receives a stream from another cluster, and grants credit as its single subscriber consumes the
 * elements. The publisher and subscription methods may be called from any thread. All state is
 * confined to the event loop.
 */
final class InboundElements implements Flow.Publisher<ByteBuf>, Flow.Subscription {

  /** The initial credit, which is granted at the first demand. */
  private static final int WINDOW_BYTES = 256 * 1024;

  /** The cost of an element beyond its size, which limits a window to 1,024 elements. */
  private static final int ELEMENT_OVERHEAD = 256;

  private final FrameOutput output;
  private final Queue<byte[]> queue = new ArrayDeque<>();
  private Flow.@Nullable Subscriber<? super ByteBuf> subscriber;
  private @Nullable StreamFailure failure;
  private long demand;
  private long credit;
  private long creditToGrant = WINDOW_BYTES;
  private long queuedBytes;
  private boolean subscribed;
  private boolean ended;

  InboundElements(FrameOutput output) {
    this.output = output;
  }

  /** Returns the credit that an element of the given size consumes. */
  static long cost(int bytes) {
    return (long) bytes + ELEMENT_OVERHEAD;
  }

  /** Returns whether no more elements are expected. Some may still wait for the subscriber. */
  boolean isEnded() {
    return ended;
  }

  long bufferedBytes() {
    return queuedBytes;
  }

  void onElement(byte[] element) {
    if (credit <= 0) {
      abort(new StreamFailure(StreamFault.INTERNAL, "The other cluster exceeded its credit"));
    } else if (!ended) {
      credit -= cost(element.length);
      queuedBytes += element.length;
      queue.add(element);
      deliver();
    }
  }

  /** Ends the stream after the buffered elements. The cause is null for a normal end. */
  void end(@Nullable StreamFailure cause) {
    if (!ended) {
      ended = true;
      failure = cause;
      deliver();
    }
  }

  /** Cancels the producer, and fails the stream after the buffered elements. */
  void abort(StreamFailure cause) {
    if (!ended) {
      output.send(ClusterFrame.CANCEL);
      end(cause);
    }
  }

  /** Aborts the stream if it has no subscriber yet. */
  void abortIfUnread(StreamFailure cause) {
    if (!subscribed) {
      abort(cause);
    }
  }

  private void deliver() {
    Flow.Subscriber<? super ByteBuf> reader = subscriber;
    if (reader == null) {
      return;
    }
    while (demand > 0 && !queue.isEmpty()) {
      byte[] element = queue.remove();
      demand--;
      queuedBytes -= element.length;
      creditToGrant += cost(element.length);
      reader.onNext(Unpooled.wrappedBuffer(element));
    }
    if (ended && queue.isEmpty()) {
      subscriber = null;
      if (failure == null) {
        reader.onComplete();
      } else {
        reader.onError(failure);
      }
    } else if (!ended && demand > 0 && creditToGrant >= WINDOW_BYTES / 4) {
      int granted = (int) Math.min(creditToGrant, Integer.MAX_VALUE);
      credit += granted;
      creditToGrant -= granted;
      output.send(ClusterFrame.CREDIT, ByteBuffer.allocate(Integer.BYTES).putInt(granted).array());
    }
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> reader) {
    output.post(
        () -> {
          subscribed = true;
          subscriber = reader;
          reader.onSubscribe(this);
          deliver();
        });
  }

  @Override
  public void request(long count) {
    output.post(
        () -> {
          demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
          deliver();
        });
  }

  @Override
  public void cancel() {
    output.post(
        () -> {
          subscriber = null;
          queue.clear();
          queuedBytes = 0;
          abort(new StreamFailure(StreamFault.CANCELLED, "The consumer canceled the stream"));
        });
  }
}
