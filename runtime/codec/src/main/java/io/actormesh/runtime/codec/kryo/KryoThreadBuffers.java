package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.BufferSink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * A thread-local Kryo instance and its buffers. Class registration is required and no class is
 * registered, so any attempt to read a class from the wire fails. Types are determined by the
 * contract, and subtypes by the IDs that the contract assigns.
 */
final class KryoThreadBuffers {
  private static final int MAX_DEPTH = 300;
  private static final int INITIAL_BYTES = 512;
  private static final int MAX_RETAINED_BYTES = 64 * 1024;
  private static final ThreadLocal<KryoThreadBuffers> THREAD_LOCAL =
      ThreadLocal.withInitial(KryoThreadBuffers::new);

  private final Kryo kryo = new Kryo();
  private final Input input = new Input();
  private final Output output = new Output();
  private byte[] retained = new byte[INITIAL_BYTES];
  private boolean inUse;

  private KryoThreadBuffers() {
    kryo.setRegistrationRequired(true);
    kryo.setReferences(false);
    kryo.setMaxDepth(MAX_DEPTH);
  }

  /** A function that reads a value from the input. */
  interface Reader<T> {
    T read(Kryo kryo, Input input);
  }

  static <T> T read(byte[] bytes, int offset, int length, Reader<T> reader) {
    return acquire().doRead(bytes, offset, length, reader);
  }

  static ByteBuf write(KryoValue type, Object value, ByteBufAllocator allocator, int maxBytes) {
    return acquire().doWrite(type, value, allocator, maxBytes);
  }

  /**
   * Returns the thread's instance, or a new instance if a record's constructor or accessor calls
   * the codec reentrantly.
   */
  private static KryoThreadBuffers acquire() {
    KryoThreadBuffers instance = THREAD_LOCAL.get();
    return instance.inUse ? new KryoThreadBuffers() : instance;
  }

  private <T> T doRead(byte[] bytes, int offset, int length, Reader<T> reader) {
    inUse = true;
    try {
      input.setBuffer(bytes, offset, length);
      T result = reader.read(kryo, input);
      if (input.position() != offset + length) {
        throw FieldProblem.unreadable("unexpected trailing bytes after the value");
      }
      return result;
    } finally {
      // Drop the reference to the payload's bytes, which may be released or reused.
      input.setBuffer(retained, 0, 0);
      inUse = false;
    }
  }

  private ByteBuf doWrite(KryoValue type, Object value, ByteBufAllocator allocator, int maxBytes) {
    inUse = true;
    try {
      output.setBuffer(retained, Math.max(maxBytes, retained.length));
      KryoCalls.write(kryo, output, type, value);
      int length = output.position();
      if (length > maxBytes) {
        throw BufferSink.tooLarge(maxBytes);
      }
      byte[] written = output.getBuffer();
      retainIfSmall(written);
      return BufferSink.grow(allocator, null, length).writeBytes(written, 0, length);
    } finally {
      // A large message may have grown the output buffer, so switch back to the reusable array.
      output.setBuffer(retained, retained.length);
      inUse = false;
    }
  }

  private void retainIfSmall(byte[] grown) {
    if (grown.length <= MAX_RETAINED_BYTES) {
      retained = grown;
    }
  }
}
