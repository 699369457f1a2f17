package io.actormesh.runtime.link.stream;

import io.actormesh.runtime.link.frame.FrameFields;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Buffers received stream elements until they are read. Confined to the event loop. */
final class StreamBuffer {

  private final ArrayDeque<Entry> entries = new ArrayDeque<>(0);

  private long bytes;

  /** Returns the total capacity of the buffers that contain unread elements, in bytes. */
  long bytes() {
    return bytes;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Adds a buffer of length-prefixed elements and takes ownership of it. */
  void addLengthPrefixed(ByteBuf elements) {
    bytes += elements.capacity();
    entries.add(new Entry(elements, false));
  }

  /** Adds a single element and takes ownership of it. */
  void addSingle(ByteBuf element) {
    bytes += element.capacity();
    entries.add(new Entry(element, true));
  }

  /**
   * Removes and returns the next element, which the caller must release, or returns null if the
   * buffer is empty.
   */
  @Nullable ByteBuf poll() {
    Entry first = entries.peek();
    if (first == null) {
      return null;
    }
    if (first.single()) {
      entries.remove();
      bytes -= first.bytes().capacity();
      return first.bytes();
    }
    int length = FrameFields.readInt(first.bytes(), Integer.MAX_VALUE, "element length");
    ByteBuf element = first.bytes().readRetainedSlice(length);
    if (!first.bytes().isReadable()) {
      entries.remove();
      bytes -= first.bytes().capacity();
      first.bytes().release();
    }
    return element;
  }

  void release() {
    bytes = 0;
    Entry next = entries.poll();
    while (next != null) {
      next.bytes().release();
      next = entries.poll();
    }
  }

  private record Entry(ByteBuf bytes, boolean single) {}
}
