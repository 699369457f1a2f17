package io.actormesh.runtime.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.util.ByteString;

/**
 * An iterator that compresses a byte array on demand, one chunk at a time, so that compressing a
 * large response does not occupy a thread for a long time. Not thread-safe.
 */
final class GzipChunks implements Iterator<ByteString> {

  private final byte[] input;
  private final int chunkSize;
  private final ByteArrayOutputStream out;
  private final GZIPOutputStream gzip;
  private int offset;

  /**
   * Creates an iterator over the compressed chunks of {@code input}.
   *
   * @param chunkSize the number of input bytes to compress at a time
   */
  GzipChunks(byte[] input, int chunkSize) {
    this.input = input;
    this.chunkSize = chunkSize;
    this.out = new ByteArrayOutputStream(Math.max(512, chunkSize / 4));
    try {
      this.gzip = new FastGzipOutputStream(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Compresses the whole array into a single chunk. */
  static ByteString compressAll(byte[] input) {
    return new GzipChunks(input, input.length).next();
  }

  @Override
  public boolean hasNext() {
    return offset < input.length;
  }

  @Override
  public ByteString next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    try {
      // Loop until the compressor produces output, because it may buffer a whole chunk. The gzip
      // header, which is written on construction, does not count as output.
      int initialSize = offset == 0 ? out.size() : 0;
      while (out.size() == initialSize && hasNext()) {
        int length = Math.min(chunkSize, input.length - offset);
        gzip.write(input, offset, length);
        offset += length;
        if (!hasNext()) {
          gzip.close();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    byte[] compressed = out.toByteArray();
    out.reset();
    return ByteString.fromArrayUnsafe(compressed);
  }

  /**
   * A gzip stream that uses the fastest compression level. Higher levels take several times as long
   * and make JSON only moderately smaller.
   */
  private static final class FastGzipOutputStream extends GZIPOutputStream {

    FastGzipOutputStream(ByteArrayOutputStream out) throws IOException {
      super(out, 4096);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
