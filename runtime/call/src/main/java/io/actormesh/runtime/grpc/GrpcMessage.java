package io.actormesh.runtime.grpc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A gRPC message without its prefix, as a range of an array that must not be modified.
 *
 * @param compressed whether the message's compressed flag is set
 */
@SuppressWarnings("ArrayRecordComponent") // Messages are never compared, and copying is too costly.
public record GrpcMessage(byte[] bytes, int offset, int length, boolean compressed) {

  /** The length of the prefix, which consists of the compressed flag and the message length. */
  public static final int PREFIX_LENGTH = 5;

  /**
   * Writes the prefix of an uncompressed message, and returns the array.
   *
   * @param frame the message, preceded by {@link #PREFIX_LENGTH} zero bytes
   */
  public static byte[] frame(byte[] frame) {
    ByteBuffer.wrap(frame).putInt(1, frame.length - PREFIX_LENGTH);
    return frame;
  }

  /**
   * Returns a new array with the prefix and the gzip-compressed message.
   *
   * @param frame the message, preceded by {@link #PREFIX_LENGTH} bytes
   */
  public static byte[] frameCompressed(byte[] frame) {
    ByteArrayOutputStream result = new ByteArrayOutputStream();
    result.writeBytes(new byte[] {1, 0, 0, 0, 0});
    try (OutputStream gzip = new GZIPOutputStream(result)) {
      gzip.write(frame, PREFIX_LENGTH, frame.length - PREFIX_LENGTH);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return frame(result.toByteArray());
  }

  /**
   * Returns the message after gzip decompression, or this message if it is not compressed.
   *
   * @throws GrpcFramingException if the data is invalid or expands to more than {@code maxBytes}
   */
  public GrpcMessage decompress(int maxBytes) {
    if (!compressed) {
      return this;
    }
    try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(bytes, offset, length))) {
      byte[] plain = gzip.readNBytes(maxBytes);
      if (gzip.read() >= 0) {
        throw new GrpcFramingException(
            "The decompressed gRPC message exceeds the limit of " + maxBytes + " bytes.", true);
      }
      return new GrpcMessage(plain, 0, plain.length, false);
    } catch (IOException invalid) {
      throw new GrpcFramingException("The compressed gRPC message is not valid gzip data.", false);
    }
  }
}
