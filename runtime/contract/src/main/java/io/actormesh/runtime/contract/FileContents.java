package io.actormesh.runtime.contract;

import io.actormesh.runtime.util.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.javadsl.Source;
import org.jetbrains.annotations.ApiStatus;

/**
 * The contents of a {@link FormFile}, which can be read any number of times.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface FileContents {

  /** The maximum size of an element of {@link #source}. */
  int CHUNK_BYTES = 64 * 1024;

  /** The reason why contents that are not in memory cannot be encoded for an external system. */
  String STAYS_IN_MESH =
      "an uploaded FormFile can be sent only between the nodes of a mesh; send its contents() as a"
          + " stream, or copy a small file with FormFile.of";

  /** The end of the message of a failed read. */
  String LIFETIME =
      "An uploaded file can be read only until its HTTP request ends. Finish reading before you"
          + " reply, and give the operation a deadline that is long enough for it";

  long size();

  byte[] sha256();

  Source<byte[], NotUsed> source();

  InputStream open();

  /**
   * Contents in memory.
   *
   * @hidden
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Inline(byte[] bytes) implements FileContents {
    @Override
    public long size() {
      return bytes.length;
    }

    @Override
    public byte[] sha256() {
      return Sha256.of(bytes);
    }

    @Override
    public Source<byte[], NotUsed> source() {
      return Source.range(0, bytes.length - 1, CHUNK_BYTES)
          .map(at -> Arrays.copyOfRange(bytes, at, at + Math.min(CHUNK_BYTES, bytes.length - at)));
    }

    @Override
    public InputStream open() {
      return new ByteArrayInputStream(bytes);
    }
  }

  /**
   * Contents in this node's spool.
   *
   * @hidden
   */
  record Spooled(SpooledContents spool) implements FileContents {
    @Override
    public long size() {
      return spool.size();
    }

    @Override
    public byte[] sha256() {
      return spool.sha256();
    }

    /** Reads some bytes from a position before the end. May block. */
    public int readAt(ByteBuffer target, long position) throws IOException {
      int count;
      try {
        count = spool.read(target, position);
      } catch (IOException e) {
        throw new IOException("Failed to read an uploaded file (" + e + "). " + LIFETIME, e);
      }
      if (count < 0) {
        throw new IOException("The file ended after " + position + " of " + size() + " bytes");
      }
      return count;
    }

    @Override
    public Source<byte[], NotUsed> source() {
      return Source.unfoldResource(
              this::open,
              in -> Optional.of(in.readNBytes(CHUNK_BYTES)).filter(chunk -> chunk.length > 0),
              InputStream::close)
          // A decider that resumes or restarts would otherwise repeat a failed read forever.
          .addAttributes(ActorAttributes.withSupervisionStrategy(Supervision.getStoppingDecider()));
    }

    @Override
    public InputStream open() {
      return new InputStream() {
        private long position;

        @Override
        public int read() throws IOException {
          byte[] one = new byte[1];
          return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
          Objects.checkFromIndexSize(offset, length, target.length);
          int wanted = (int) Math.min(length, size() - position);
          if (wanted == 0) {
            return length == 0 ? 0 : -1;
          }
          int count = readAt(ByteBuffer.wrap(target, offset, wanted), position);
          position += count;
          return count;
        }
      };
    }
  }
}
