package io.actormesh.runtime.stream;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A single-producer, single-consumer ring buffer between a link and the consumer of a stream. After
 * it is closed, whichever thread accesses it last releases the remaining elements.
 */
final class ElementReader implements Flow.Subscriber<ByteBuf> {

  /** The maximum number of elements that have been requested but not yet taken. */
  static final int MAX_PREFETCH = 64;

  /** The initial prefetch size. It grows by one for each element that is taken. */
  private static final int INITIAL_PREFETCH = 4;

  /**
   * The approximate maximum number of buffered bytes. Elements larger than this are requested one
   * at a time. The 64 KiB chunks of a file are slightly larger when encoded, and several must fit,
   * or each would wait for a round trip to the event loop.
   */
  private static final int MAX_PREFETCH_BYTES = 256 * 1024;

  private final AtomicReferenceArray<@Nullable ByteBuf> ring =
      new AtomicReferenceArray<>(MAX_PREFETCH);
  private final AtomicBoolean waiting = new AtomicBoolean();
  private final Runnable wakeUp;
  private volatile Flow.@Nullable Subscription subscription;
  private volatile @Nullable Termination termination;
  private volatile boolean closed;

  // Accessed only by the link's thread.
  private int writeIndex;

  // Accessed only by the consumer's thread.
  private int readIndex;
  private int outstanding;
  private int prefetch = INITIAL_PREFETCH;

  /** The size of the largest recent element, in bytes. It decays by 1/64 per element. */
  private int largestRecentSize = 1;

  /** The terminal signal of the stream. The failure is null if the stream completed normally. */
  record Termination(@Nullable Throwable failure) {}

  ElementReader(Runnable wakeUp) {
    this.wakeUp = wakeUp;
  }

  @Override
  public void onSubscribe(Flow.Subscription upstream) {
    subscription = upstream;
    if (closed) {
      upstream.cancel();
    } else {
      wakeUp.run();
    }
  }

  @Override
  public void onNext(ByteBuf element) {
    ring.set(writeIndex & (MAX_PREFETCH - 1), element);
    writeIndex++;
    if (closed) {
      releaseAll();
    } else {
      signalConsumer();
    }
  }

  @Override
  public void onError(Throwable failure) {
    termination = new Termination(failure);
    signalConsumer();
  }

  @Override
  public void onComplete() {
    termination = new Termination(null);
    signalConsumer();
  }

  private void signalConsumer() {
    if (waiting.get() && waiting.compareAndSet(true, false)) {
      wakeUp.run();
    }
  }

  /**
   * Returns the next element and transfers its ownership to the caller. If the buffer is empty,
   * returns null and wakes up the consumer on the next signal.
   */
  @Nullable ByteBuf take() {
    ByteBuf next = poll();
    if (next != null) {
      return next;
    }
    waiting.set(true);
    next = poll();
    if (next != null) {
      waiting.set(false);
    }
    return next;
  }

  /**
   * Returns the terminal signal once all elements have been taken, and null until then. Call {@link
   * #take} first.
   */
  @Nullable Termination termination() {
    Termination current = termination;
    return current != null && ring.get(readIndex & (MAX_PREFETCH - 1)) == null ? current : null;
  }

  private @Nullable ByteBuf poll() {
    ByteBuf next = ring.getAndSet(readIndex & (MAX_PREFETCH - 1), null);
    if (next != null) {
      readIndex++;
      outstanding--;
      prefetch = Math.min(MAX_PREFETCH, prefetch + 1);
      largestRecentSize =
          Math.max(next.readableBytes(), largestRecentSize - (largestRecentSize >> 6));
    }
    return next;
  }

  /** Requests more elements if at most half of the prefetch window is outstanding. */
  void requestMore() {
    Flow.Subscription upstream = subscription;
    int window = Math.max(1, Math.min(prefetch, MAX_PREFETCH_BYTES / largestRecentSize));
    if (upstream != null && outstanding <= window / 2) {
      int more = window - outstanding;
      outstanding = window;
      upstream.request(more);
    }
  }

  /** Cancels the subscription and releases all buffered elements. */
  void close() {
    closed = true;
    Flow.Subscription upstream = subscription;
    if (upstream != null && termination == null) {
      upstream.cancel();
    }
    releaseAll();
  }

  private void releaseAll() {
    for (int i = 0; i < MAX_PREFETCH; i++) {
      ByteBuf remaining = ring.getAndSet(i, null);
      if (remaining != null) {
        remaining.release();
      }
    }
  }
}
