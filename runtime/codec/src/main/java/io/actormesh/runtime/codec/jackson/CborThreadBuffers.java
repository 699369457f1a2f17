package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.BufferSink;
import io.actormesh.runtime.codec.value.BufferSource;
import io.actormesh.runtime.codec.value.PayloadBytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A thread-local CBOR generator and parser that are reused across messages, because creating them
 * allocates more memory than the rest of a small call. A generator or parser that has failed is in
 * an unknown state and is replaced.
 */
final class CborThreadBuffers {

  /** The size of Jackson's input buffer. Jackson uses a slower code path for larger inputs. */
  private static final int INPUT_BUFFER_BYTES = 8000;

  /**
   * The number of input bytes after which a parser is replaced. A parser caches every field name
   * and map key that it reads, and Jackson treats a very large cache as a denial-of-service attack.
   */
  private static final int MAX_BYTES_PER_PARSER = INPUT_BUFFER_BYTES;

  /**
   * The output size above which a generator is discarded. It keeps a buffer for the longest string
   * that it has written, which would cost each thread up to twice the size of a message.
   */
  private static final int MAX_BYTES_PER_CACHED_WRITE = 64 << 10;

  private static final CBORFactory FACTORY = CborCodec.FACTORY;
  private static final ThreadLocal<CborThreadBuffers> THREAD_LOCAL =
      ThreadLocal.withInitial(CborThreadBuffers::new);

  private final BufferSink sink = new BufferSink();
  private final BufferSource source = new BufferSource();
  private @Nullable CBORGenerator generator;
  private @Nullable CBORParser parser;
  private int bytesRead;
  private boolean inUse;

  private CborThreadBuffers() {}

  /** A function that reads a value from a parser positioned at the value's first token. */
  interface Reader<T> {
    T read(JsonParser in) throws IOException;
  }

  static <T> T read(ByteBuf payload, Reader<T> reader) throws IOException {
    return payload.readableBytes() > INPUT_BUFFER_BYTES
        ? readLarge(payload, reader)
        : acquire().doRead(payload, reader);
  }

  static ByteBuf write(JacksonValue type, Object value, ByteBufAllocator allocator, int maxBytes)
      throws IOException {
    return acquire().doWrite(type, value, allocator, maxBytes);
  }

  /**
   * Returns the thread's instance, or a new instance if a record's constructor or accessor calls
   * the codec reentrantly.
   */
  private static CborThreadBuffers acquire() {
    CborThreadBuffers instance = THREAD_LOCAL.get();
    return instance.inUse ? new CborThreadBuffers() : instance;
  }

  private ByteBuf doWrite(JacksonValue type, Object value, ByteBufAllocator allocator, int maxBytes)
      throws IOException {
    inUse = true;
    CBORGenerator cached = generator;
    generator = null;
    try {
      sink.reset(allocator, maxBytes);
      CBORGenerator out = cached == null ? FACTORY.createGenerator(sink) : cached;
      type.writeNonNull(out, value);
      out.flush();
      ByteBuf encoded = sink.take();
      generator = encoded.readableBytes() <= MAX_BYTES_PER_CACHED_WRITE ? out : null;
      return encoded;
    } finally {
      sink.discard();
      inUse = false;
    }
  }

  private <T> T doRead(ByteBuf payload, Reader<T> reader) throws IOException {
    inUse = true;
    CBORParser cached = parser;
    parser = null;
    try {
      source.reset(payload);
      CBORParser in = cached == null ? FACTORY.createParser(source) : cached;
      in.nextToken();
      T value = reader.read(in);
      if (source.available() > 0 || in.releaseBuffered(OutputStream.nullOutputStream()) > 0) {
        throw trailingBytes();
      }
      recycle(in, payload.readableBytes());
      return value;
    } finally {
      source.clear();
      inUse = false;
    }
  }

  private void recycle(CBORParser in, int bytes) throws IOException {
    bytesRead += bytes;
    if (bytesRead < MAX_BYTES_PER_PARSER) {
      parser = in;
    } else {
      bytesRead = 0;
      in.close();
    }
  }

  private static <T> T readLarge(ByteBuf payload, Reader<T> reader) {
    return PayloadBytes.read(
        payload,
        (bytes, offset, length) -> {
          try (CBORParser in = FACTORY.createParser(bytes, offset, length)) {
            in.nextToken();
            T value = reader.read(in);
            if (in.nextToken() != null) {
              throw trailingBytes();
            }
            return value;
          } catch (IOException malformed) {
            throw FieldProblem.whileReading(malformed);
          }
        });
  }

  private static FieldProblem trailingBytes() {
    return FieldProblem.unreadable("unexpected trailing bytes after the value");
  }
}
