package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.LoopInbox;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.actormesh.runtime.link.frame.Reassembly;
import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receiving side of a stream on a connection. While the subscriber has demand, elements are
 * emitted in place without copying. Otherwise they are buffered, up to the flow control window.
 * State changes and signals occur on the event loop, but the subscriber may request and cancel from
 * any thread.
 */
public final class StreamReader
    implements Flow.Publisher<ByteBuf>, Flow.Subscription, LoopInbox.Item {

  private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);

  private final StreamTable table;
  private final long id;
  private final StreamWindow window;
  private final StreamBuffer buffer = new StreamBuffer();
  private final BufferAccount account;
  private final BufferClaim memory;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicBoolean subscribed = new AtomicBoolean();
  private final AtomicLong demand = new AtomicLong();
  private volatile Flow.@Nullable Subscriber<? super ByteBuf> pendingSubscriber;
  private volatile boolean canceled;
  private volatile boolean invalidRequest;
  private volatile boolean evicted;

  /** Whether the subscriber has requested elements since {@link #emittedBytes} was last reset. */
  private volatile boolean requested;

  /**
   * The number of bytes emitted since the subscriber's last request. The subscriber may still have
   * these bytes in memory.
   */
  private long emittedBytes;

  private Flow.@Nullable Subscriber<? super ByteBuf> subscriber;
  private @Nullable Reassembly partialElement;
  private @Nullable Throwable failure;
  private boolean opened;
  private boolean delivering;

  /** Whether the stream is closed on the connection, so that no more elements can arrive. */
  private boolean inputClosed;

  /** Whether the subscriber has received a terminal signal or has canceled. */
  private boolean terminated;

  StreamReader(StreamTable table, long id) {
    this.table = table;
    this.id = id;
    this.window = new StreamWindow(table.limits());
    this.account = table.openAccount(this::onEviction);
    this.memory = account.newClaim();
  }

  private void onEviction() {
    evicted = true;
    wake();
  }

  long id() {
    return id;
  }

  boolean isSubscribed() {
    return subscribed.get();
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> reader) {
    if (subscribed.compareAndSet(false, true)) {
      pendingSubscriber = reader;
      wake();
    } else {
      RejectedStream.fail(
          reader,
          new IllegalStateException("A stream received over a link supports only one subscriber"));
    }
  }

  @Override
  public void request(long elements) {
    if (elements <= 0) {
      invalidRequest = true;
    } else {
      requested = true;
      long sum = demand.addAndGet(elements);
      if (sum < 0) {
        demand.set(Long.MAX_VALUE);
      }
      if (table.inLoop() && delivering) {
        return;
      }
    }
    wake();
  }

  @Override
  public void cancel() {
    canceled = true;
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
    attachSubscriber();
    if (evicted && !terminated) {
      StreamFailure cause = table.evictionFailure();
      abort(cause.fault(), cause.detail());
      fail(cause);
    }
    if (invalidRequest && !terminated && !canceled) {
      failure = new IllegalArgumentException("The number of requested elements must be positive");
      abort(StreamFault.CANCELLED, "The subscriber requested a non-positive number of elements");
      signalTermination();
    }
    if (demand.get() > 0 && !opened && !inputClosed) {
      opened = true;
      window.open();
    }
    deliver();
  }

  private void attachSubscriber() {
    Flow.Subscriber<? super ByteBuf> reader = pendingSubscriber;
    if (subscriber == null && reader != null) {
      subscriber = reader;
      delivering = true;
      try {
        reader.onSubscribe(this);
      } catch (RuntimeException thrown) {
        LOG.error("Canceling a stream because its subscriber threw an exception", thrown);
        canceled = true;
      }
      delivering = false;
    }
  }

  /** Handles a STREAM_ITEMS frame, which contains complete elements. */
  void onItems(ByteBuf body) {
    int elements = 0;
    long bytes = 0;
    int bufferFrom = -1;
    delivering = true;
    try {
      while (body.isReadable()) {
        int offset = body.readerIndex();
        int length = FrameFields.readInt(body, body.readableBytes(), "element length");
        window.spend(length);
        elements++;
        bytes += length;
        if (bufferFrom < 0 && buffer.isEmpty() && hasDemand()) {
          emit(body.readRetainedSlice(length), length);
        } else {
          bufferFrom = bufferFrom < 0 ? offset : bufferFrom;
          body.skipBytes(length);
        }
      }
    } finally {
      delivering = false;
    }
    table.observer().onStreamElements(false, elements, bytes);
    if (bufferFrom >= 0 && !canceled && !inputClosed) {
      int size = body.writerIndex() - bufferFrom;
      buffer.addLengthPrefixed(
          table.allocator().buffer(size, size).writeBytes(body, bufferFrom, size));
    }
    deliver();
  }

  /** Handles a STREAM_PART frame, which contains a chunk of a large element. */
  void onPart(int flags, ByteBuf body) {
    Reassembly reassembly = partialElement;
    boolean more = (flags & FrameType.MORE) != 0;
    if (((flags & FrameType.FIRST) != 0) != (reassembly == null)) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "received a chunk of a stream element out of order");
    }
    if (reassembly == null) {
      int total = FrameFields.readInt(body, Integer.MAX_VALUE, "element size");
      window.spend(total);
      if (total > table.maxPayloadBytes()) {
        rejectTooLarge(total);
        return;
      }
      reassembly = Reassembly.start(table.largeElementBudget(), table.allocator(), total);
      partialElement = reassembly;
      updateMemoryUsage();
    }
    reassembly.append(body, more);
    if (!more) {
      partialElement = null;
      ByteBuf element = reassembly.finish();
      table.observer().onStreamElements(false, 1, element.readableBytes());
      buffer.addSingle(element);
      deliver();
    }
  }

  private void rejectTooLarge(int total) {
    StreamFailure cause = table.tooLarge(total);
    abort(cause.fault(), cause.detail());
    fail(cause);
  }

  /** Handles the writer's STREAM_END frame. The cause is null if the stream completed normally. */
  void onEnd(@Nullable StreamFailure cause) {
    if (partialElement != null && cause == null) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "the stream completed in the middle of an element");
    }
    closeInput(cause == null ? null : cause.fault());
    if (cause != null && cause.fault() == StreamFault.CANCELLED) {
      fail(cause);
    } else {
      failure = cause;
      deliver();
    }
  }

  /** Fails the stream locally and discards buffered elements, without notifying the writer. */
  public void fail(StreamFailure cause) {
    closeInput(cause.fault());
    failure = cause;
    buffer.release();
    discardPartialElement();
    deliver();
  }

  /** Cancels the stream because no subscriber arrived within the subscribe timeout. */
  void expire(String detail) {
    if (!inputClosed) {
      table.writeCancel(id, new StreamFailure(StreamFault.UNREAD, detail));
      fail(new StreamFailure(StreamFault.UNREAD, detail));
    }
  }

  /** Sends STREAM_CANCEL if the stream is still open, and releases all buffers. */
  void abort(StreamFault fault, String detail) {
    if (!inputClosed) {
      table.writeCancel(id, new StreamFailure(fault, detail));
      closeInput(fault);
    }
    buffer.release();
    discardPartialElement();
    account.close();
  }

  private void closeInput(@Nullable StreamFault fault) {
    if (!inputClosed) {
      inputClosed = true;
      table.onStreamClosed(this, fault);
    }
    if (partialElement != null && fault != null) {
      discardPartialElement();
    }
  }

  private void discardPartialElement() {
    Reassembly reassembly = partialElement;
    partialElement = null;
    if (reassembly != null) {
      reassembly.discard();
    }
  }

  private boolean hasDemand() {
    return !canceled && !terminated && subscriber != null && demand.get() > 0;
  }

  private void deliver() {
    if (terminated || delivering) {
      return;
    }
    delivering = true;
    while (hasDemand()) {
      ByteBuf element = buffer.poll();
      if (element == null) {
        break;
      }
      emit(element, element.readableBytes());
    }
    delivering = false;
    if (canceled) {
      terminated = true;
      abort(StreamFault.CANCELLED, "The subscriber canceled the stream");
    } else if (inputClosed && buffer.isEmpty()) {
      signalTermination();
    } else if (opened && !inputClosed && window.isUpdateDue()) {
      table.grant(window, id);
    }
    updateMemoryUsage();
  }

  private void updateMemoryUsage() {
    if (terminated || (inputClosed && buffer.isEmpty())) {
      account.close();
      return;
    }
    resetEmittedBytes();
    // A subscriber with unbounded demand processes each element as it arrives, so it is assumed to
    // retain no bytes.
    long heldBySubscriber = demand.get() == Long.MAX_VALUE ? 0 : emittedBytes;
    memory.resize(
        buffer.bytes()
            + heldBySubscriber
            + (partialElement == null ? 0 : partialElement.totalBytes()));
  }

  private void resetEmittedBytes() {
    if (requested) {
      requested = false;
      emittedBytes = 0;
    }
  }

  private void emit(ByteBuf element, int length) {
    Flow.Subscriber<? super ByteBuf> reader = java.util.Objects.requireNonNull(subscriber);
    if (demand.get() != Long.MAX_VALUE) {
      demand.decrementAndGet();
    }
    window.consumed(1, length);
    resetEmittedBytes();
    emittedBytes += length;
    try {
      reader.onNext(element);
    } catch (RuntimeException thrown) {
      LOG.error("Canceling a stream because its subscriber threw an exception", thrown);
      canceled = true;
    }
  }

  private void signalTermination() {
    Flow.Subscriber<? super ByteBuf> reader = subscriber;
    if (terminated || reader == null) {
      return;
    }
    terminated = true;
    Throwable cause = failure;
    try {
      if (cause == null) {
        reader.onComplete();
      } else {
        reader.onError(cause);
      }
    } catch (RuntimeException thrown) {
      LOG.error(
          "Unexpected exception from onComplete() or onError() of a stream subscriber", thrown);
    }
  }
}
