package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.jackson.CborText;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Encodes an array of numbers as its length and its elements, which are copied in bulk. */
final class CompactArrays<A> implements CompactValue {

  /** A copy of elements between an array and a buffer, in one direction. */
  private interface Copy<A> {
    void run(ByteBuffer buffer, A array, int start, int count);
  }

  private final Class<A> type;
  private final int elementBytes;
  private final Copy<A> put;
  private final Copy<A> get;

  private CompactArrays(Class<A> type, int elementBytes, Copy<A> put, Copy<A> get) {
    this.type = type;
    this.elementBytes = elementBytes;
    this.put = put;
    this.get = get;
  }

  /** Returns the codec for an array of primitives. */
  static CompactValue of(Class<?> type) {
    return switch (type.getComponentType().getName()) {
      case "byte" ->
          CompactValue.of(byte[].class, CompactOutput::writeBytes, CompactInput::readBytes);
      case "char" ->
          CompactValue.of(
              char[].class,
              (out, value) -> out.text.write(CborText.requirePlainText(new String(value))),
              in -> in.text.read().toCharArray());
      case "short" ->
          new CompactArrays<>(
              short[].class,
              Short.BYTES,
              (buffer, array, start, count) -> buffer.asShortBuffer().put(array, start, count),
              (buffer, array, start, count) -> buffer.asShortBuffer().get(array, start, count));
      case "int" ->
          new CompactArrays<>(
              int[].class,
              Integer.BYTES,
              (buffer, array, start, count) -> buffer.asIntBuffer().put(array, start, count),
              (buffer, array, start, count) -> buffer.asIntBuffer().get(array, start, count));
      case "long" ->
          new CompactArrays<>(
              long[].class,
              Long.BYTES,
              (buffer, array, start, count) -> buffer.asLongBuffer().put(array, start, count),
              (buffer, array, start, count) -> buffer.asLongBuffer().get(array, start, count));
      case "float" ->
          new CompactArrays<>(
              float[].class,
              Float.BYTES,
              (buffer, array, start, count) -> buffer.asFloatBuffer().put(array, start, count),
              (buffer, array, start, count) -> buffer.asFloatBuffer().get(array, start, count));
      case "double" ->
          new CompactArrays<>(
              double[].class,
              Double.BYTES,
              (buffer, array, start, count) -> buffer.asDoubleBuffer().put(array, start, count),
              (buffer, array, start, count) -> buffer.asDoubleBuffer().get(array, start, count));
      default ->
          new CompactArrays<>(
              boolean[].class, 1, CompactArrays::putBooleans, CompactArrays::getBooleans);
    };
  }

  /** Returns a little-endian view of a part of an array. */
  static ByteBuffer view(byte[] bytes, int start, int length) {
    return ByteBuffer.wrap(bytes, start, length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static void putBooleans(ByteBuffer buffer, boolean[] array, int start, int count) {
    for (int i = start; i < start + count; i++) {
      buffer.put((byte) (array[i] ? 1 : 0));
    }
  }

  private static void getBooleans(ByteBuffer buffer, boolean[] array, int start, int count) {
    for (int i = start; i < start + count; i++) {
      array[i] = buffer.get() != 0;
    }
  }

  @Override
  public void write(CompactOutput out, Object value) {
    A array = type.cast(value);
    int length = Array.getLength(array);
    out.enter();
    out.writeUnsigned(length);
    out.expect((long) length * elementBytes);
    for (int start = 0, count; start < length; start += count) {
      count = Math.min(length - start, CompactOutput.CAPACITY / elementBytes);
      int index = out.reserve(count * elementBytes);
      put.run(view(out.bytes, index, count * elementBytes), array, start, count);
      out.position = index + count * elementBytes;
    }
    out.leave();
  }

  @Override
  public Object read(CompactInput in) {
    int length = in.checkCount(in.readUnsigned(), elementBytes);
    A array = type.cast(Array.newInstance(type.getComponentType(), length));
    for (int start = 0, count; start < length; start += count) {
      count = Math.min(length - start, CompactInput.CAPACITY / elementBytes);
      get.run(
          view(in.bytes, in.take(count * elementBytes), count * elementBytes), array, start, count);
    }
    return array;
  }
}
