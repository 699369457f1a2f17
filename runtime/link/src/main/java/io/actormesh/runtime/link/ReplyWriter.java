package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.ChunkedWrites;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameOutbox;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.stream.RejectedStream;
import io.actormesh.runtime.link.stream.StreamTable;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.util.internal.PlatformDependent;
import java.util.Queue;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects replies from any thread and writes them in batches to minimize flushes. The caller's
 * flow control credits bound the queue. All methods except {@link #add}, {@link #addDelivered} and
 * {@link #tryCharge} run on the event loop.
 */
final class ReplyWriter {

  private static final int MAX_ACCEPTED_PER_FRAME = 1000;

  private final ServerConnection connection;
  private final LinkContext context;
  private final EventLoop loop;
  private final FrameOutbox outbox;
  private final FrameWriter writer;
  private final StreamTable streams;
  private final ChunkedWrites chunks;
  private final ChunkedReplyShares shares;
  private final LongConsumer onChunksWritten;
  private final Queue<ServerCall> completed = PlatformDependent.newMpscQueue();
  private final Queue<ServerCall> delivered = PlatformDependent.newMpscQueue();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Runnable write = this::writeScheduled;
  private final Runnable scheduleOnce = this::scheduleOnce;
  private final long[] accepted = new long[MAX_ACCEPTED_PER_FRAME];
  private int acceptedCount;
  private LoadReport acceptedLoad = LoadReport.NONE;
  private boolean closed;

  ReplyWriter(
      ServerConnection connection,
      LinkContext context,
      EventLoop loop,
      FrameOutbox outbox,
      FrameWriter writer,
      StreamTable streams) {
    this.connection = connection;
    this.context = context;
    this.loop = loop;
    this.outbox = outbox;
    this.writer = writer;
    this.streams = streams;
    this.shares = new ChunkedReplyShares(context);
    this.onChunksWritten = shares::onWritten;
    this.chunks = new ChunkedWrites(context.limits().chunkBytes());
  }

  /** Enqueues a completed call. May be called from any thread. */
  void add(ServerCall call) {
    completed.add(call);
    requestWrite();
  }

  /** Enqueues a DELIVERED frame for a call. May be called from any thread. */
  void addDelivered(ServerCall call) {
    delivered.add(call);
    requestWrite();
  }

  private void requestWrite() {
    if (!scheduled.get() && !DeferredWrites.defer(scheduleOnce)) {
      scheduleOnce();
    }
  }

  /** Sends a TIMEOUT_CAUSE frame unless the call has completed. May be called from any thread. */
  void announceTimeout(ServerCall call, String detail, boolean nested) {
    try {
      loop.execute(
          () -> {
            if (!closed && call.isOpen()) {
              writer.timeoutCause(outbox.nextFrameBuffer(), call.id(), detail, nested);
              write();
            }
          });
    } catch (RejectedExecutionException shutDown) {
      // The event loop has stopped, so the connection is closed.
    }
  }

  /** Reserves memory for an encoded reply. Returns null on success, or the call's failure. */
  @Nullable Refusal tryCharge(ServerCall call, int bytes) {
    if (bytes > context.limits().maxPayloadBytes()) {
      return tooLarge(bytes);
    }
    return bytes > context.limits().chunkBytes() ? shares.tryAcquire(call, bytes) : null;
  }

  private void scheduleOnce() {
    if (!(completed.isEmpty() && delivered.isEmpty()) && scheduled.compareAndSet(false, true)) {
      schedule();
    }
  }

  /** Returns the number of bytes of chunked replies that have not been written yet. */
  long waitingBytes() {
    return chunks.waitingBytes();
  }

  /** Returns the waiting bytes that count against new calls of an operation. */
  long waitingBytes(OperationKey key) {
    return shares.isHeldBy(key) ? waitingBytes() : 0;
  }

  private void schedule() {
    try {
      loop.execute(write);
    } catch (RejectedExecutionException shutDown) {
      releaseAfterShutdown();
    }
  }

  /** Releases the queued replies on the current thread, because the event loops have terminated. */
  private synchronized void releaseAfterShutdown() {
    scheduled.set(false);
    ServerCall call = completed.poll();
    while (call != null) {
      release(call);
      call = completed.poll();
    }
  }

  private void writeScheduled() {
    scheduled.set(false);
    write();
  }

  /** Writes the results of all completed calls, followed by pending chunks and stream elements. */
  void write() {
    boolean anyCompleted = false;
    ServerCall call = completed.poll();
    while (call != null) {
      anyCompleted = true;
      if (connection.releaseCall(call)) {
        write(call);
      } else {
        release(call);
      }
      call = completed.poll();
    }
    writeAccepted();
    writeDelivered();
    boolean moreChunks = !closed && chunks.write(outbox, writer, onChunksWritten);
    boolean moreElements = !closed && streams.write();
    outbox.flush();
    connection.reportUnsentBytes();
    if (moreChunks || moreElements) {
      LoopResources.continueAfterIo(loop, this::write);
    }
    if (anyCompleted) {
      connection.afterWrites();
    }
  }

  void close() {
    closed = true;
    chunks.close();
    write();
  }

  private void write(ServerCall call) {
    if (call.outcome() == ServerCall.Outcome.ACCEPTED) {
      accept(call);
      return;
    }
    writeAccepted();
    Flow.Publisher<ByteBuf> elements = call.takeReplyElements();
    if (elements != null) {
      writeStream(call, elements);
      return;
    }
    ByteBuf reply = call.takeReply();
    if (reply == null) {
      writeRefusal(call, call.refusal());

    } else {
      writeReply(call, reply);
    }
  }

  private void writeStream(ServerCall call, Flow.Publisher<ByteBuf> elements) {
    ByteBuf out = outbox.nextFrameBuffer();
    int start = writer.begin(out, FrameType.REPLY, FrameType.STREAM);
    out.writeLong(call.id());
    FrameWriter.writeLoad(out, call.load());
    FrameWriter.writeTimes(out, call.queuedMicros(), call.servedMicros());
    writer.end(out, start);
    streams.openWriter(call.id(), elements, true);
  }

  private void writeRefusal(ServerCall call, Refusal refusal) {
    writer.refuse(
        outbox.nextFrameBuffer(),
        call.id(),
        call.load(),
        call.queuedMicros(),
        call.servedMicros(),
        refusal);
  }

  private void writeReply(ServerCall call, ByteBuf reply) {
    int chunk = context.limits().chunkBytes();
    int total = reply.readableBytes();
    boolean more = total > chunk;

    int error = call.outcome() == ServerCall.Outcome.ERROR ? FrameType.ERROR : 0;
    ByteBuf out = outbox.nextFrameBuffer();
    int start =
        writer.begin(
            out,
            FrameType.REPLY,
            error
                | (call.isReplayed() ? FrameType.REPLAYED : 0)
                | (call.isUnchanged() ? FrameType.UNCHANGED : 0)
                | (more ? FrameType.MORE : 0));
    out.writeLong(call.id());
    FrameWriter.writeLoad(out, call.load());
    FrameWriter.writeTimes(out, call.queuedMicros(), call.servedMicros());
    if (more) {
      FrameFields.writeVarint(out, total);
      outbox.endFrame(out, start, reply, chunk);
      chunks.add(call.id(), reply);
    } else {
      outbox.endFrame(out, start, reply, total);
      reply.release();
    }
  }

  /** Batches the acknowledgments of consecutive one-way calls into one ACCEPTED frame. */
  private void accept(ServerCall call) {
    if (acceptedCount == MAX_ACCEPTED_PER_FRAME) {
      writeAccepted();
    }
    accepted[acceptedCount++] = call.id();
    acceptedLoad = call.load();
  }

  private void writeAccepted() {
    if (acceptedCount == 0) {
      return;
    }
    int count = acceptedCount;
    acceptedCount = 0;
    if (closed) {
      return;
    }
    ByteBuf out = outbox.nextFrameBuffer();
    int start = writer.begin(out, FrameType.ACCEPTED, 0);
    FrameWriter.writeLoad(out, acceptedLoad);
    for (int i = 0; i < count; i++) {
      out.writeLong(accepted[i]);
    }
    writer.end(out, start);
  }

  private void writeDelivered() {
    for (ServerCall call = delivered.poll(); call != null; call = delivered.poll()) {
      // The result of a completed call makes the frame redundant.
      if (call.isOpen() && !closed) {
        ByteBuf out = outbox.nextFrameBuffer();
        int start = writer.begin(out, FrameType.DELIVERED, FrameType.OPTIONAL);
        out.writeLong(call.id());
        writer.end(out, start);
      }
    }
  }

  private Refusal tooLarge(int bytes) {
    return Refusal.of(
            RefusalReason.REPLY_TOO_LARGE,
            "Reply size of "
                + bytes
                + " bytes exceeds the limit of "
                + context.limits().maxPayloadBytes()
                + " bytes")
        .withLimit("max-payload", context.limits().maxPayloadBytes());
  }

  private static void release(ServerCall call) {
    ByteBuf reply = call.takeReply();
    if (reply != null) {
      reply.release();
    }
    Flow.Publisher<ByteBuf> elements = call.takeReplyElements();
    if (elements != null) {
      RejectedStream.cancel(elements);
    }
  }
}
