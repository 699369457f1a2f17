package io.actormesh.runtime.file;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.contract.FileContents;
import io.actormesh.runtime.link.InlineLane;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The contents of a file in another node's spool. Each chunk is a separate call, so a slow or
 * abandoned reader holds nothing on that node, and a broken connection repeats only a few chunks.
 */
final class RemoteContents implements FileContents {

  /** The number of chunks that a reader requests before it needs them. */
  static final int READ_AHEAD = 8;

  final FileAddress address;
  private final long size;
  private final byte[] sha256;
  private final ChunkReads reads;

  RemoteContents(FileAddress address, long size, byte[] sha256, ChunkReads reads) {
    this.address = address;
    this.size = size;
    this.sha256 = sha256;
    this.reads = reads;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public byte[] sha256() {
    return sha256;
  }

  @Override
  public Source<byte[], NotUsed> source() {
    return Source.fromIterator(
            () -> LongStream.iterate(0, at -> at < size, at -> at + CHUNK_BYTES).iterator())
        .mapAsync(READ_AHEAD, this::chunkAt)
        // A decider that resumes would otherwise skip the chunks that cannot be read.
        .withAttributes(ActorAttributes.withSupervisionStrategy(Supervision.getStoppingDecider()));
  }

  private CompletableFuture<byte[]> chunkAt(long position) {
    return reads.read(address, position, (int) Math.min(CHUNK_BYTES, size - position));
  }

  @Override
  public InputStream open() {
    return new Input();
  }

  private final class Input extends InputStream {
    private final Queue<CompletableFuture<byte[]>> requested = new ArrayDeque<>();
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private long nextPosition;

    @Override
    public int read() throws IOException {
      return fill() ? Byte.toUnsignedInt(chunk.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      Objects.checkFromIndexSize(offset, length, target.length);
      if (length > 0 && !fill()) {
        return -1;
      }
      int count = Math.min(length, chunk.remaining());
      chunk.get(target, offset, count);
      return count;
    }

    /** Waits for unread bytes, and returns false at the end of the file. */
    @SuppressForbidden("the application has chosen to block")
    private boolean fill() throws IOException {
      if (chunk.hasRemaining()) {
        return true;
      }
      for (; requested.size() < READ_AHEAD && nextPosition < size; nextPosition += CHUNK_BYTES) {
        requested.add(chunkAt(nextPosition));
      }
      if (requested.isEmpty()) {
        return false;
      }
      if (!requested.element().isDone()) {
        InlineLane.beforeBlocking();
      }
      try {
        // A failed chunk stays in the queue, so that no later read skips it.
        chunk = ByteBuffer.wrap(requested.element().get());
      } catch (ExecutionException e) {
        throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("Interrupted while reading an uploaded file");
      }
      var unused = requested.remove();
      return true;
    }
  }
}
