package io.actormesh.runtime.codec.value;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.InputStream;

/** A reusable input stream that reads from a Netty buffer without changing its reader index. */
public final class BufferSource extends InputStream {
  private ByteBuf buffer = Unpooled.EMPTY_BUFFER;
  private int position;

  public void reset(ByteBuf source) {
    buffer = source;
    position = source.readerIndex();
  }

  /** Drops the reference to the buffer without releasing it. */
  public void clear() {
    reset(Unpooled.EMPTY_BUFFER);
  }

  @Override
  public int available() {
    return buffer.writerIndex() - position;
  }

  @Override
  public int read() {
    return available() == 0 ? -1 : buffer.getByte(position++) & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int length) {
    int count = Math.min(length, available());
    if (count == 0) {
      return length == 0 ? 0 : -1;
    }
    buffer.getBytes(position, target, offset, count);
    position += count;
    return count;
  }
}
