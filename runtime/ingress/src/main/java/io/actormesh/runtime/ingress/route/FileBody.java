package io.actormesh.runtime.ingress.route;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The open file that a response's entity reads. Pekko's entity hides its path, and opens the file
 * only after it has taken the length, which may then belong to another version.
 *
 * @param entity the entity that reads the file, since a handler can replace the entity
 */
public record FileBody(FileChannel channel, ResponseEntity entity) {

  public static final AttributeKey<FileBody> KEY = AttributeKey.create("file-body", FileBody.class);

  private static final int CHUNK_BYTES = 64 * 1024;

  /** Returns the body of a whole file. */
  public static FileBody of(ContentType type, FileChannel channel) throws IOException {
    long size = channel.size();
    return new FileBody(
        channel,
        size == 0
            ? HttpEntities.create(type, ByteString.emptyByteString())
            : HttpEntities.create(type, size, read(channel, 0, size)));
  }

  /**
   * Reads a part that fits into one chunk, which costs a fraction of a stream. Blocks.
   *
   * @return empty if the part is larger, or if the file has become shorter
   */
  public Optional<ByteString> readShort(long start, long end) {
    if (end - start > CHUNK_BYTES) {
      return Optional.empty();
    }
    try {
      return readChunk(channel, start, end).filter(chunk -> chunk.size() == end - start);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the file that a response's entity reads, if any. */
  public static Optional<FileBody> of(HttpResponse response) {
    return response.getAttribute(KEY).filter(file -> file.entity.equals(response.entity()));
  }

  /** Returns the bytes from {@code start} until before {@code end}. */
  public Source<ByteString, NotUsed> read(long start, long end) {
    return read(channel, start, end);
  }

  private static Source<ByteString, NotUsed> read(FileChannel channel, long start, long end) {
    return Source.unfoldResource(
        () -> new AtomicLong(start),
        position -> {
          Optional<ByteString> chunk = readChunk(channel, position.get(), end);
          chunk.ifPresent(bytes -> position.addAndGet(bytes.size()));
          return chunk;
        },
        position -> {});
  }

  private static Optional<ByteString> readChunk(FileChannel channel, long start, long end)
      throws IOException {
    var chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, end - start));
    int count = chunk.hasRemaining() ? channel.read(chunk, start) : -1;
    return count < 0
        ? Optional.empty()
        : Optional.of(ByteString.fromArrayUnsafe(chunk.array(), 0, count));
  }

  /** Closes a file that was opened for reading. */
  public static void close(FileChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
