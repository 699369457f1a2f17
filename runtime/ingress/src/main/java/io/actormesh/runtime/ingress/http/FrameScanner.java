package io.actormesh.runtime.ingress.http;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Parses the HTTP/2 frame headers in a byte stream, and detects frames that are malformed or would
 * waste memory or CPU time. Not thread-safe.
 */
final class FrameScanner {

  private static final int PREFACE_LENGTH = 24;
  private static final int FRAME_HEADER_LENGTH = 9;

  /** The default of SETTINGS_MAX_FRAME_SIZE, which the server does not change. */
  private static final int MAX_FRAME_SIZE = 16_384;

  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET = 3;
  private static final int PUSH_PROMISE = 5;
  private static final int GO_AWAY = 7;
  private static final int WINDOW_UPDATE = 8;
  private static final int CONTINUATION = 9;

  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final int PADDED = 8;
  private static final int PRIORITY = 0x20;

  /**
   * The cost of an RST_STREAM frame in tokens. Opening and resetting a stream costs the server more
   * than a PING.
   */
  static final int RESET_COST = 2;

  private final FrameBudget budget;
  private final int maxBlockBytes;
  private final byte[] header = new byte[FRAME_HEADER_LENGTH];
  private int headerBytes;
  private int bytesToSkip = PREFACE_LENGTH;

  /**
   * The number of bytes received so far of the current header block, or -1 outside a header block.
   */
  private int blockBytes = -1;

  /** The value of {@link #blockBytes} before the current frame. */
  private int previousBlockBytes;

  private int lastStream;

  FrameScanner(FrameBudget budget, int maxBlockBytes) {
    this.budget = budget;
    this.maxBlockBytes = maxBlockBytes;
  }

  /**
   * Returns the maximum number of bytes that the codec may be buffering for the current incomplete
   * frame or header block.
   */
  int incompleteBytes() {
    return bytesToSkip > 0
        ? Math.max(previousBlockBytes, 0) + MAX_FRAME_SIZE
        : Math.max(blockBytes, 0);
  }

  /** Returns the highest stream ID that the client has opened. */
  int lastStream() {
    return lastStream;
  }

  /**
   * Scans the next bytes of the connection.
   *
   * @return the fault, or null if the bytes are acceptable; this method must not be called again
   *     after a fault
   */
  @Nullable FrameFault read(ByteBuffer buffer) {
    while (buffer.hasRemaining()) {
      if (bytesToSkip > 0) {
        int skipped = Math.min(bytesToSkip, buffer.remaining());
        buffer.position(buffer.position() + skipped);
        bytesToSkip -= skipped;
      } else {
        header[headerBytes++] = buffer.get();
        if (headerBytes == FRAME_HEADER_LENGTH) {
          FrameFault fault = checkFrame();
          if (fault != null) {
            return fault;
          }
          headerBytes = 0;
        }
      }
    }
    return null;
  }

  private @Nullable FrameFault checkFrame() {
    ByteBuffer fields = ByteBuffer.wrap(header);
    int lengthAndType = fields.getInt();
    int length = lengthAndType >>> 8;
    int flags = fields.get();
    int stream = fields.getInt() & Integer.MAX_VALUE;
    bytesToSkip = length;
    previousBlockBytes = blockBytes;
    if (length > MAX_FRAME_SIZE) {
      return FrameFault.FRAME_SIZE;
    }
    int type = lengthAndType & 0xff;
    if (blockBytes >= 0 && type != CONTINUATION) {
      return FrameFault.PROTOCOL;
    }
    return switch (type) {
      case DATA -> checkData(length, flags, stream);
      case HEADERS -> checkHeaders(length, flags, stream);
      case CONTINUATION -> blockBytes < 0 ? FrameFault.PROTOCOL : checkContinuation(length, flags);
      case PUSH_PROMISE -> FrameFault.PROTOCOL;
      case WINDOW_UPDATE -> length == Integer.BYTES ? charge(1) : FrameFault.FRAME_SIZE;
      case GO_AWAY -> length >= Long.BYTES ? charge(1) : FrameFault.FRAME_SIZE;
      case RESET -> charge(RESET_COST);
      default -> charge(1);
    };
  }

  private @Nullable FrameFault checkData(int length, int flags, int stream) {
    if (stream == 0) {
      return FrameFault.PROTOCOL;
    }
    if (length == 0 && (flags & PADDED) != 0) {
      return FrameFault.FRAME_SIZE;
    }
    return length > 0 || (flags & END_STREAM) != 0 ? null : charge(1);
  }

  private @Nullable FrameFault checkHeaders(int length, int flags, int stream) {
    if (stream % 2 == 0) {
      return FrameFault.PROTOCOL;
    }
    int fields = ((flags & PADDED) != 0 ? 1 : 0) + ((flags & PRIORITY) != 0 ? 5 : 0);
    if (length < fields) {
      return FrameFault.FRAME_SIZE;
    }
    lastStream = Math.max(lastStream, stream);
    return checkBlock(length, flags);
  }

  private @Nullable FrameFault checkContinuation(int length, int flags) {
    FrameFault fault = charge(1);
    return fault == null ? checkBlock(blockBytes + length, flags) : fault;
  }

  private @Nullable FrameFault checkBlock(int length, int flags) {
    blockBytes = (flags & END_HEADERS) != 0 ? -1 : length;
    return length > maxBlockBytes ? FrameFault.HEADER_BLOCK : null;
  }

  private @Nullable FrameFault charge(int frames) {
    return budget.tryConsume(frames) ? null : FrameFault.FLOOD;
  }
}
