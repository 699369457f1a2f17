package io.actormesh.runtime.remote;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.stream.BufferedPublisher;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import org.reactivestreams.FlowAdapters;

/**
 * Receives a stream from another cluster, and grants credit as its single subscriber consumes the
 * elements. The publisher and subscription methods may be called from any thread. All state is
 * confined to the event loop.
 */
final class InboundElements extends BufferedPublisher<ByteBuf> implements Flow.Publisher<ByteBuf> {

  /** The initial credit, which is granted at the first demand. */
  private static final int WINDOW_BYTES = 256 * 1024;

  /** The cost of an element beyond its size, which limits a window to 1,024 elements. */
  private static final int ELEMENT_OVERHEAD = 256;

  private final FrameOutput output;
  private final Queue<byte[]> queue = new ArrayDeque<>();

  private long credit;
  private long creditToGrant = WINDOW_BYTES;
  private long queuedBytes;

  InboundElements(FrameOutput output) {
    this.output = output;
  }

  /** Returns the credit that an element of the given size consumes. */
  static long cost(int bytes) {
    return (long) bytes + ELEMENT_OVERHEAD;
  }

  long bufferedBytes() {
    return queuedBytes;
  }

  void onElement(byte[] element) {
    if (credit <= 0) {
      abort(new StreamFailure(StreamFault.INTERNAL, "The other cluster exceeded its credit"));
    } else if (!isEnded()) {
      credit -= cost(element.length);
      queuedBytes += element.length;
      queue.add(element);
      deliver();
    }
  }

  /** Cancels the producer, and fails the stream after the buffered elements. */
  void abort(StreamFailure cause) {
    if (!isEnded()) {
      output.send(ClusterFrame.CANCEL);
      end(cause);
    }
  }

  /** Aborts the stream if it has no subscriber yet. */
  void abortIfUnread(StreamFailure cause) {
    if (!isSubscribed()) {
      abort(cause);
    }
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> reader) {
    subscribe(FlowAdapters.toSubscriber(reader));
  }

  @Override
  protected void onLoop(Runnable task) {
    output.post(task);
  }

  @Override
  protected boolean isEmpty() {
    return queue.isEmpty();
  }

  @Override
  protected ByteBuf take() {
    byte[] element = queue.remove();
    queuedBytes -= element.length;
    creditToGrant += cost(element.length);
    return Unpooled.wrappedBuffer(element);
  }

  @Override
  protected void onStarved() {
    if (creditToGrant >= WINDOW_BYTES / 4) {
      int granted = (int) Math.min(creditToGrant, Integer.MAX_VALUE);
      credit += granted;
      creditToGrant -= granted;
      output.send(ClusterFrame.CREDIT, ByteBuffer.allocate(Integer.BYTES).putInt(granted).array());
    }
  }

  @Override
  protected void onCancel() {
    queue.clear();
    queuedBytes = 0;
    abort(new StreamFailure(StreamFault.CANCELLED, "The consumer canceled the stream"));
  }
}
