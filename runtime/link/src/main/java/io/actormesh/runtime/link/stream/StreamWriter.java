package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.LoopInbox;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.link.frame.FrameOutbox;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.util.internal.PlatformDependent;
import java.util.Queue;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a stream on a connection. It requests no more elements from the producer than
 * the reader has granted, and queues them until the channel is writable. The producer may signal
 * from any thread; all other state is confined to the event loop.
 */
final class StreamWriter implements Flow.Subscriber<ByteBuf>, LoopInbox.Item {

  private static final Object COMPLETED = new Object();

  private final StreamTable table;
  private final long id;
  private final Flow.Publisher<ByteBuf> producer;
  private final boolean mustStart;
  private final Queue<ByteBuf> elements;
  private final StreamDemand demand;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final BufferAccount account;
  private final BufferClaim memory;
  private final AtomicLong producedBytes = new AtomicLong();
  private long writtenBytes;
  private volatile boolean evicted;
  private volatile Flow.@Nullable Subscription pendingSubscription;

  /**
   * The producer's terminal signal: {@link #COMPLETED}, the failure, or null if the producer is
   * still active.
   */
  private volatile @Nullable Object terminalSignal;

  /**
   * Whether the producer exceeded its demand. Such a producer is still running and must be
   * canceled.
   */
  private volatile boolean overflowed;

  private Flow.@Nullable Subscription subscription;
  private @Nullable ByteBuf next;
  private boolean chunking;
  private boolean started;
  private boolean terminated;

  /** Whether this writer is in the table's write queue. */
  boolean queued;

  /**
   * Creates a writer. If {@code mustStart} is true, the writer subscribes to the producer even if
   * the stream is never read, and in that case cancels immediately.
   */
  StreamWriter(StreamTable table, long id, Flow.Publisher<ByteBuf> producer, boolean mustStart) {
    this.table = table;
    this.id = id;
    this.producer = producer;
    this.mustStart = mustStart;
    demand = new StreamDemand(table.limits());
    elements = PlatformDependent.newFixedMpscQueue(Math.max(2, table.limits().windowElements()));
    account = table.openAccount(this::onEviction);
    memory = account.newClaim();
  }

  private void onEviction() {
    evicted = true;
    wake();
  }

  long id() {
    return id;
  }

  @Override
  public void onSubscribe(Flow.Subscription newSubscription) {
    if (pendingSubscription != null) {
      newSubscription.cancel();
      return;
    }
    pendingSubscription = newSubscription;
    wake();
  }

  @Override
  public void onNext(ByteBuf element) {
    if (terminalSignal != null) {
      // The stream has already terminated or overflowed, so drop the element to avoid delivering it
      // out of order.
      element.release();
      return;
    }
    // Calls to onNext() never overlap, so the addition does not need to be atomic.
    producedBytes.lazySet(producedBytes.get() + element.readableBytes());
    if (!elements.offer(element)) {
      element.release();
      overflowed = true;
      terminalSignal =
          new StreamFailure(
              StreamFault.FAILED, "The producer emitted more elements than were requested");
    }
    wake();
  }

  @Override
  public void onError(Throwable failure) {
    if (terminalSignal == null) {
      terminalSignal = failure;
    }
    wake();
  }

  @Override
  public void onComplete() {
    if (terminalSignal == null) {
      terminalSignal = COMPLETED;
    }
    wake();
  }

  private void wake() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      table.wake(this);
    }
  }

  @Override
  public void onLoop() {
    scheduled.set(false);
    if (subscription == null) {
      subscription = pendingSubscription;
    }
    if (terminated) {
      cancelAndRelease();
    } else if (evicted) {
      fail(table.evictionFailure());
    } else {
      updateMemoryUsage();
      if (overflowed) {
        cancelProducer();
      }
      requestMore();
      table.enqueue(this);
    }
  }

  private void updateMemoryUsage() {
    memory.resize(producedBytes.get() - writtenBytes);
  }

  /** Handles additional credits from the reader. The first grant subscribes to the producer. */
  void onDemand(long moreElements, long moreBytes) {
    demand.grant(moreElements, moreBytes);
    if (!started) {
      started = true;
      try {
        producer.subscribe(this);
      } catch (RuntimeException thrown) {
        onError(thrown);
      }
    }
    requestMore();
    table.enqueue(this);
  }

  /**
   * Stops the stream without notifying the reader. Used if the reader already considers the stream
   * closed or is unreachable.
   */
  void stop(StreamFault fault) {
    if (terminated) {
      return;
    }
    terminated = true;
    account.close();
    table.onStreamClosed(this, fault);
    if (mustStart && !started) {
      started = true;
      RejectedStream.cancel(producer);
    }
    cancelAndRelease();
  }

  /** Aborts the stream and sends the failure to the reader. */
  void fail(StreamFailure cause) {
    if (!terminated) {
      table.writeEnd(id, cause);
      stop(cause.fault());
    }
  }

  private void cancelProducer() {
    Flow.Subscription current = subscription;
    if (current != null && (terminalSignal == null || overflowed)) {
      overflowed = false;
      terminalSignal = terminalSignal == null ? COMPLETED : terminalSignal;
      try {
        current.cancel();
      } catch (RuntimeException thrown) {
        table.logCancelFailure(thrown);
      }
    }
  }

  private void cancelAndRelease() {
    cancelProducer();
    ByteBuf dropped = next == null ? elements.poll() : next;
    next = null;
    while (dropped != null) {
      dropped.release();
      dropped = elements.poll();
    }
  }

  private void requestMore() {
    Flow.Subscription current = subscription;
    long more = current == null || terminalSignal != null ? 0 : demand.nextRequest();
    if (current != null && more > 0) {
      try {
        current.request(more);
      } catch (RuntimeException thrown) {
        onError(thrown);
      }
    }
  }

  /**
   * Writes pending elements, up to approximately the chunk size in bytes.
   *
   * @return whether more data could be written immediately
   */
  boolean write(FrameOutbox outbox, FrameWriter writer) {
    if (terminated) {
      return false;
    }
    Object signal = terminalSignal;
    ByteBuf first = peek();
    if (signal instanceof Throwable failure
        && shouldFailImmediately(StreamFailure.of(failure), first)) {
      fail(StreamFailure.of(failure));
      return false;
    }
    if (first != null && first.readableBytes() > table.maxPayloadBytes() && !chunking) {
      fail(table.tooLarge(first.readableBytes()));
      return false;
    }
    if (first != null && (chunking || demand.hasCredit())) {
      writeNext(first, outbox, writer);
      updateMemoryUsage();
    }
    if (peek() == null && signal instanceof Throwable failure) {
      fail(StreamFailure.of(failure));
      return false;
    }
    if (peek() == null && signal != null) {
      terminated = true;
      account.close();
      table.writeEnd(id, null);
      table.onStreamClosed(this, null);
      return false;
    }
    requestMore();
    return next != null && (chunking || demand.hasCredit());
  }

  /**
   * Returns whether the failure should be sent ahead of queued elements. A failure of the producer
   * is always sent after the elements that preceded it. Any other failure, such as a node draining,
   * is sent immediately if the queued elements are waiting for credit.
   */
  private boolean shouldFailImmediately(StreamFailure failure, @Nullable ByteBuf first) {
    boolean blocked = !chunking && !demand.hasCredit();
    return first == null || (blocked && failure.fault() != StreamFault.FAILED);
  }

  private void writeNext(ByteBuf first, FrameOutbox outbox, FrameWriter writer) {
    if (chunking || first.readableBytes() > table.chunkBytes()) {
      writeChunk(first, outbox, writer);
    } else {
      writeItems(first, outbox, writer);
    }
  }

  private void writeChunk(ByteBuf element, FrameOutbox outbox, FrameWriter writer) {
    int size = element.readableBytes();
    if (!chunking) {
      demand.spend(size);
      table.observer().onStreamElements(true, 1, size);
    }
    int length = Math.min(size, table.chunkBytes());
    StreamFrames.part(writer, outbox.nextFrameBuffer(), id, element, length, !chunking);
    writtenBytes += length;
    chunking = length < size;
    if (!chunking) {
      element.release();
      next = null;
    }
  }

  private void writeItems(ByteBuf first, FrameOutbox outbox, FrameWriter writer) {
    int maxBytes = table.chunkBytes();
    int count = 0;
    long bytes = 0;
    ByteBuf out = outbox.nextFrameBuffer();
    int start = StreamFrames.beginItems(writer, out, id);
    ByteBuf element = first;
    while (element != null && demand.hasCredit() && bytes + element.readableBytes() <= maxBytes) {
      int size = element.readableBytes();
      demand.spend(size);
      StreamFrames.item(out, element);
      element.release();
      count++;
      bytes += size;
      next = null;
      element = peek();
    }
    writer.end(out, start);
    writtenBytes += bytes;
    table.observer().onStreamElements(true, count, bytes);
  }

  private @Nullable ByteBuf peek() {
    if (next == null) {
      next = elements.poll();
    }
    return next;
  }
}
