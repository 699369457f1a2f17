package io.actormesh.runtime.link.frame;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends large payloads in chunks, interleaving them in round-robin order. Small frames are written
 * between chunks, so a large payload does not block them. Confined to the connection's event loop.
 */
public final class ChunkedWrites {

  /** The maximum number of chunks written before yielding to reads and small frames. */
  private static final int MAX_CHUNKS_PER_BATCH = 4;

  private final ArrayDeque<Transfer> transfers = new ArrayDeque<>();
  private final int chunkBytes;
  private long waitingBytes;

  public ChunkedWrites(int chunkBytes) {
    this.chunkBytes = chunkBytes;
  }

  /** Returns the number of bytes that have not been written yet. */
  public long waitingBytes() {
    return waitingBytes;
  }

  /**
   * Enqueues the remainder of a payload whose first chunk has been written, and takes ownership of
   * the buffer.
   */
  public void add(long id, ByteBuf remaining) {
    transfers.add(new Transfer(id, remaining));
    waitingBytes += remaining.readableBytes();
  }

  /**
   * Writes up to {@link #MAX_CHUNKS_PER_BATCH} chunks while the channel is writable.
   *
   * @param completed receives the call ID of each payload whose last chunk has been written
   * @return whether more chunks could be written immediately
   */
  public boolean write(FrameOutbox outbox, FrameWriter writer, LongConsumer completed) {
    for (int chunks = 0; chunks < MAX_CHUNKS_PER_BATCH; chunks++) {
      Transfer transfer = outbox.isWritable() ? transfers.poll() : null;
      if (transfer == null) {
        return false;
      }
      writeChunk(transfer, outbox, writer, completed);
    }
    return !transfers.isEmpty();
  }

  /** Discards the unsent chunks of the given call and returns whether there were any. */
  public boolean cancel(long id) {
    for (Iterator<Transfer> iterator = transfers.iterator(); iterator.hasNext(); ) {
      Transfer transfer = iterator.next();
      if (transfer.id == id) {
        iterator.remove();
        drop(transfer);
        return true;
      }
    }
    return false;
  }

  public void close() {
    @Nullable Transfer transfer = transfers.poll();
    while (transfer != null) {
      drop(transfer);
      transfer = transfers.poll();
    }
  }

  private void writeChunk(
      Transfer transfer, FrameOutbox outbox, FrameWriter writer, LongConsumer completed) {
    int length = Math.min(chunkBytes, transfer.remaining.readableBytes());
    boolean more = length < transfer.remaining.readableBytes();
    ByteBuf out = outbox.nextFrameBuffer();
    outbox.endFrame(out, writer.beginChunk(out, transfer.id, more), transfer.remaining, length);
    waitingBytes -= length;
    if (more) {
      transfers.add(transfer);
    } else {
      transfer.remaining.release();
      completed.accept(transfer.id);
    }
  }

  private void drop(Transfer transfer) {
    waitingBytes -= transfer.remaining.readableBytes();
    transfer.remaining.release();
  }

  private static final class Transfer {

    private final long id;
    private final ByteBuf remaining;

    Transfer(long id, ByteBuf remaining) {
      this.id = id;
      this.remaining = remaining;
    }
  }
}
