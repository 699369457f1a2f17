package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/** Encodes frames in the negotiated protocol version into buffers supplied by the caller. */
public final class FrameWriter {

  private static final int LENGTH_OFFSET = 5;

  private int version;

  public FrameWriter(int version) {
    this.version = version;
  }

  public void setVersion(int negotiated) {
    version = negotiated;
  }

  /**
   * Verifies that a received frame uses the negotiated protocol version.
   *
   * @throws LinkProtocolException if the version differs
   */
  public void checkVersion(int received) {
    if (received != version) {
      throw new LinkProtocolException(
          CloseReason.VERSION_MISMATCH,
          "frame version: " + received + " (expected: " + version + ")");
    }
  }

  /**
   * Writes a frame header and returns its offset. All bytes written until {@link #end} form the
   * frame body.
   */
  public int begin(ByteBuf out, int type, int flags) {
    int start = out.writerIndex();
    out.writeLong(
        (long) FrameType.MAGIC << 48
            | (long) version << 40
            | (long) type << 32
            | (long) flags << 24);
    return start;
  }

  public void end(ByteBuf out, int start) {
    end(out, start, 0);
  }

  /** Sets the length of a frame whose last bytes have not been written yet. */
  static void end(ByteBuf out, int start, int pendingBytes) {
    int length = out.writerIndex() - start - FrameType.HEADER_BYTES + pendingBytes;
    out.setMedium(start + LENGTH_OFFSET, length);
  }

  public void hello(ByteBuf out, Hello hello) {
    int start = begin(out, FrameType.HELLO, 0);
    hello.write(out);
    end(out, start);
  }

  public void welcome(ByteBuf out, Welcome welcome) {
    int start = begin(out, FrameType.HELLO, 0);
    welcome.write(out);
    end(out, start);
  }

  /** Starts a CHUNK frame, and returns its offset. */
  int beginChunk(ByteBuf out, long id, boolean more) {
    int start = begin(out, FrameType.CHUNK, more ? FrameType.MORE : 0);
    out.writeLong(id);
    return start;
  }

  /**
   * Writes a REFUSE frame, which completes a call without a reply. The queue time and the service
   * time are in microseconds.
   */
  public void refuse(
      ByteBuf out, long id, LoadReport load, int queued, int served, Refusal refusal) {
    int start = begin(out, FrameType.REFUSE, refusal.nested() ? FrameType.NESTED : 0);
    out.writeLong(id);
    writeLoad(out, load);
    writeTimes(out, queued, served);
    FrameFields.writeVarint(out, refusal.reason().number());
    FrameFields.writeVarint(out, Math.max(0, refusal.retryAfterMillis()));
    FrameFields.writeText(out, truncate(refusal.detail()));
    writeLimit(out, refusal.limit());
    end(out, start);
  }

  public void timeoutCause(ByteBuf out, long id, String detail, boolean nested) {
    int start =
        begin(out, FrameType.TIMEOUT_CAUSE, FrameType.OPTIONAL | (nested ? FrameType.NESTED : 0));
    out.writeLong(id);
    FrameFields.writeText(out, truncate(detail));
    end(out, start);
  }

  /** Writes the optional last field of a REFUSE frame. */
  private static void writeLimit(ByteBuf out, @Nullable LimitReached limit) {
    if (limit != null) {
      FrameFields.writeText(out, limit.name());
      FrameFields.writeVarint(out, limit.value());
      out.writeByte(limit.rate() ? 1 : 0);
    }
  }

  public static @Nullable LimitReached readLimit(ByteBuf in) {
    return in.isReadable()
        ? new LimitReached(FrameFields.readText(in), FrameFields.readVarint(in), in.readByte() == 1)
        : null;
  }

  /** Writes a CLIENT frame, which identifies the ingress client of the next call. */
  public void client(ByteBuf out, int hash) {
    int start = begin(out, FrameType.CLIENT, FrameType.OPTIONAL);
    out.writeInt(hash);
    end(out, start);
  }

  public void recall(ByteBuf out, long id) {
    int start = begin(out, FrameType.RECALL, 0);
    out.writeLong(id);
    end(out, start);
  }

  public void credit(ByteBuf out, long calls, long bytes) {
    int start = begin(out, FrameType.CREDIT, 0);
    FrameFields.writeVarint(out, calls);
    FrameFields.writeVarint(out, bytes);
    end(out, start);
  }

  /** Writes a PING frame, or a PONG frame that echoes the number of a PING. */
  public void heartbeat(ByteBuf out, int type, long number) {
    int start = begin(out, type, 0);
    out.writeLong(number);
    end(out, start);
  }

  public void goAway(ByteBuf out, long lastAccepted, CloseReason reason) {
    int start = begin(out, FrameType.GOAWAY, 0);
    out.writeLong(lastAccepted);
    FrameFields.writeVarint(out, reason.number());
    end(out, start);
  }

  public void renew(ByteBuf out) {
    end(out, begin(out, FrameType.RENEW, FrameType.OPTIONAL));
  }

  public void close(ByteBuf out, CloseReason reason, String detail) {
    int start = begin(out, FrameType.CLOSE, 0);
    FrameFields.writeVarint(out, reason.number());
    FrameFields.writeText(out, truncate(detail));
    end(out, start);
  }

  public static void writeLoad(ByteBuf out, LoadReport load) {
    FrameFields.writeVarint(out, load.inFlight());
    FrameFields.writeVarint(out, load.queued());
    FrameFields.writeVarint(out, load.queueAgeMicros());
    FrameFields.writeVarint(out, load.utilizationPermille());
    FrameFields.writeVarint(out, load.overloadLevel());
  }

  public static LoadReport readLoad(ByteBuf in) {
    int inFlight = (int) FrameFields.readVarint(in);
    int queued = (int) FrameFields.readVarint(in);
    int age = (int) FrameFields.readVarint(in);
    int utilization = (int) FrameFields.readVarint(in);
    int level = (int) FrameFields.readVarint(in);
    boolean none = (inFlight | queued | age | utilization | level) == 0;
    return none ? LoadReport.NONE : new LoadReport(inFlight, queued, age, utilization, level);
  }

  /** Writes the queue time and the service time of a call, in microseconds. */
  public static void writeTimes(ByteBuf out, int queued, int served) {
    FrameFields.writeVarint(out, queued);
    FrameFields.writeVarint(out, served);
  }

  /**
   * Reads a queue time or service time in microseconds. An out-of-range value is read as {@link
   * Integer#MAX_VALUE}.
   */
  public static int readMicros(ByteBuf in) {
    long micros = FrameFields.readVarint(in);
    return micros < 0 || micros > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) micros;
  }

  public static String truncate(String text) {
    // A text may have 12 KiB in UTF-8. ASCII, such as encoded gRPC error details, can use all of
    // it.
    int limit = ByteBufUtil.utf8Bytes(text) <= 3 * 4096 ? text.length() : 4096;
    return text.length() <= limit ? text : text.substring(0, limit) + "…";
  }
}
