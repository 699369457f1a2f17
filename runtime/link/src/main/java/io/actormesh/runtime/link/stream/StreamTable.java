package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.LinkContext;
import io.actormesh.runtime.link.LinkObserver;
import io.actormesh.runtime.link.LoopInbox;
import io.actormesh.runtime.link.OutboundTable;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.runtime.link.StreamLimits;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameOutbox;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.actormesh.runtime.link.frame.ReassemblyBudget;
import io.actormesh.runtime.memory.BufferAccount;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open streams of a connection, in both directions. A stream is identified by the ID of its
 * call. Streams with pending data are written in round-robin order. All methods except {@link
 * #wake} run on the event loop.
 */
public final class StreamTable {

  /** The connection that carries the streams. */
  public interface Owner {

    /** Writes and flushes all pending frames. */
    void flush();

    /** Returns the maximum element size that the peer accepts. */
    int maxPayloadBytes();

    /**
     * Returns whether the ID could belong to a stream that has already been closed. A frame for
     * such a stream is treated as a late frame, not as a protocol error.
     *
     * @param asWriter whether this side would have been the writer of the stream
     */
    boolean mayHaveExisted(long id, boolean asWriter);

    /** Called when one direction of a call's streams has ended. */
    default void onStreamClosed(long id) {}
  }

  private static final Logger LOG = LoggerFactory.getLogger(StreamTable.class);
  private static final int MAX_WRITES_PER_BATCH = 8;

  private final Owner owner;
  private final LinkContext context;
  private final FrameOutbox outbox;
  private final FrameWriter writer;
  private final LoopInbox inbox;
  private final ReassemblyBudget largeElementBudget = new ReassemblyBudget(Long.MAX_VALUE, null);
  private final LongObjectHashMap<StreamWriter> writers = new LongObjectHashMap<>(8);
  private final LongObjectHashMap<StreamReader> readers = new LongObjectHashMap<>(8);
  private final ArrayDeque<StreamWriter> writeQueue = new ArrayDeque<>();
  private final UnreadStreams unread;
  private boolean closed;

  public StreamTable(
      Owner owner, LinkContext context, EventLoop loop, FrameOutbox outbox, FrameWriter writer) {
    this.owner = owner;
    this.context = context;
    this.outbox = outbox;
    this.writer = writer;
    this.inbox = new LoopInbox(loop, owner::flush);
    this.unread = new UnreadStreams(limits().subscribeTimeout());
  }

  public boolean isEmpty() {
    return writers.isEmpty() && readers.isEmpty();
  }

  public boolean contains(long id) {
    return writers.containsKey(key(id)) || readers.containsKey(key(id));
  }

  public boolean isFull() {
    return readers.size() >= limits().maxStreams();
  }

  /**
   * Opens the sending side of a stream. The producer is subscribed to when the reader first
   * requests elements.
   */
  public void openWriter(long id, Flow.Publisher<ByteBuf> producer, boolean mustStart) {
    StreamWriter opened = new StreamWriter(this, id, producer, mustStart);
    observer().onStreamOpened(true);
    writers.put(key(id), opened);
    if (closed) {
      opened.stop(StreamFault.LOST);
    } else if (writers.size() > limits().maxStreams()) {
      opened.fail(tooManyStreams());
    }
  }

  /** Opens the receiving side of a stream and returns its publisher. */
  public StreamReader openReader(long id) {
    StreamReader opened = new StreamReader(this, id);
    observer().onStreamOpened(false);
    boolean tooMany = isFull();
    readers.put(key(id), opened);
    if (tooMany) {
      writeCancel(id, tooManyStreams());
      opened.fail(tooManyStreams());
    }
    return opened;
  }

  /** Starts the subscribe timeout of a stream that has no subscriber yet. */
  public void expectSubscriber(StreamReader reader) {
    if (!reader.isSubscribed()) {
      unread.add(reader, context.ticker().nowNanos());
    }
  }

  /** Cancels the streams whose subscribe timeout has expired and notifies their writers. */
  public void expireUnread(long nowNanos) {
    if (unread.expire(nowNanos)) {
      owner.flush();
    }
  }

  /**
   * Aborts the outgoing stream with the given ID, if there is one. The reader is notified only if
   * {@code failure} is not null.
   */
  public void drop(long id, @Nullable StreamFailure failure) {
    StreamWriter dropped = writers.get(key(id));
    if (dropped != null && failure != null) {
      dropped.fail(failure);
    } else if (dropped != null) {
      dropped.stop(StreamFault.CANCELLED);
    }
  }

  /** Dispatches a stream frame to its reader or writer. */
  public void onFrame(int type, int flags, ByteBuf body) {
    long id = body.readLong();
    if (type == FrameType.STREAM_DEMAND || type == FrameType.STREAM_CANCEL) {
      StreamWriter stream = writers.get(key(id));
      if (stream == null) {
        onLateFrame(id, true);
      } else if (type == FrameType.STREAM_DEMAND) {
        stream.onDemand(FrameFields.readVarint(body), FrameFields.readVarint(body));
      } else {
        stream.stop(StreamFrames.readFailure(readFaultCode(body), body).fault());
      }
      return;
    }
    StreamReader stream = readers.get(key(id));
    if (stream == null) {
      onLateFrame(id, false);
    } else {
      switch (type) {
        case FrameType.STREAM_ITEMS -> stream.onItems(body);
        case FrameType.STREAM_PART -> stream.onPart(flags, body);
        default -> {
          int number = readFaultCode(body);
          stream.onEnd(number == 0 ? null : StreamFrames.readFailure(number, body));
        }
      }
    }
  }

  public static boolean isStreamFrame(int type) {
    return type >= FrameType.STREAM_DEMAND && type <= FrameType.STREAM_CANCEL;
  }

  private static int readFaultCode(ByteBuf body) {
    return FrameFields.readInt(body, Integer.MAX_VALUE, "stream fault");
  }

  private void onLateFrame(long id, boolean asWriter) {
    if (!owner.mayHaveExisted(id, asWriter)) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "received a frame for unknown stream " + id);
    }
    observer().onDropped(LinkObserver.Drop.LATE_STREAM);
  }

  /**
   * Writes pending stream data in round-robin order while the channel is writable.
   *
   * @return whether more data could be written immediately
   */
  public boolean write() {
    for (int turn = 0; turn < MAX_WRITES_PER_BATCH && outbox.isWritable(); turn++) {
      StreamWriter next = writeQueue.poll();
      if (next == null) {
        return false;
      }
      next.queued = false;
      if (next.write(outbox, writer)) {
        enqueue(next);
      }
    }
    return !writeQueue.isEmpty() && outbox.isWritable();
  }

  /** Adds a writer to the write queue unless it is already queued. */
  void enqueue(StreamWriter stream) {
    if (!stream.queued) {
      stream.queued = true;
      writeQueue.add(stream);
    }
  }

  /**
   * Fails all streams and notifies the peer. An unresponsive peer receives the notifications if it
   * recovers.
   */
  public void failAll(StreamFailure cause) {
    for (StreamWriter stream : List.copyOf(writers.values())) {
      stream.fail(cause);
    }
    for (StreamReader stream : List.copyOf(readers.values())) {
      writeCancel(stream.id(), cause);
      stream.fail(cause);
    }
  }

  /** Fails all streams after the connection has closed. */
  public void close(StreamFailure cause) {
    closed = true;
    for (StreamWriter stream : List.copyOf(writers.values())) {
      stream.stop(cause.fault());
    }
    for (StreamReader stream : List.copyOf(readers.values())) {
      stream.fail(cause);
    }
    writeQueue.clear();
  }

  void onStreamClosed(StreamWriter stream, @Nullable StreamFault fault) {
    writers.remove(key(stream.id()));
    owner.onStreamClosed(stream.id());
    observer().onStreamEnded(true, fault);
  }

  void onStreamClosed(StreamReader stream, @Nullable StreamFault fault) {
    readers.remove(key(stream.id()));
    owner.onStreamClosed(stream.id());
    observer().onStreamEnded(false, fault);
  }

  void writeEnd(long id, @Nullable StreamFailure failure) {
    if (!closed) {
      StreamFrames.end(writer, outbox.nextFrameBuffer(), id, failure);
    }
  }

  public void writeCancel(long id, StreamFailure cause) {
    if (!closed) {
      StreamFrames.cancel(writer, outbox.nextFrameBuffer(), id, cause);
    }
  }

  void grant(StreamWindow window, long id) {
    if (!closed) {
      window.grant(writer, outbox.nextFrameBuffer(), id);
    }
  }

  /** Schedules a reader or writer to run on the event loop. May be called from any thread. */
  void wake(LoopInbox.Item item) {
    inbox.add(item);
  }

  boolean inLoop() {
    return inbox.inLoop();
  }

  StreamFailure tooLarge(int bytes) {
    return new StreamFailure(
        StreamFault.TOO_LARGE,
        "Stream element size of "
            + bytes
            + " bytes exceeds the limit of "
            + maxPayloadBytes()
            + " bytes");
  }

  /** Opens an account that tracks one stream's buffers in the node's memory budget for links. */
  BufferAccount openAccount(Runnable onEviction) {
    return context.buffers().open(onEviction);
  }

  StreamFailure evictionFailure() {
    return new StreamFailure(
        StreamFault.TOO_MANY,
        "The stream's reader is too slow, and the node's memory budget link-buffers ("
            + context.buffers().limit()
            + " bytes) is exhausted");
  }

  private StreamFailure tooManyStreams() {
    return new StreamFailure(
        StreamFault.TOO_MANY,
        "Too many open streams on the connection (limit: " + limits().maxStreams() + ")");
  }

  void logCancelFailure(RuntimeException thrown) {
    LOG.error("Unexpected exception while canceling the producer of a stream", thrown);
  }

  int maxPayloadBytes() {
    return owner.maxPayloadBytes();
  }

  int chunkBytes() {
    return context.limits().chunkBytes();
  }

  StreamLimits limits() {
    return context.settings().streams();
  }

  LinkObserver observer() {
    return context.observer();
  }

  ByteBufAllocator allocator() {
    return context.allocator();
  }

  ReassemblyBudget largeElementBudget() {
    return largeElementBudget;
  }

  /**
   * Returns the map key for a stream ID. IDs differ mostly in their upper bits, so they are rotated
   * into the lower bits, which the hash map uses.
   */
  private static long key(long id) {
    return Long.rotateRight(id, OutboundTable.SLOT_BITS);
  }
}
