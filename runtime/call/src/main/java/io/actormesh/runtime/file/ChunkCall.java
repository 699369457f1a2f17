package io.actormesh.runtime.file;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.contract.FileContents;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One attempt to read a range of a file over a link. */
final class ChunkCall extends OutboundCall {

  /** The colon is not valid in the name of a service, so no service can receive these calls. */
  private static final OperationKey KEY = new OperationKey("mesh:files", "read", "raw", "", false);

  /** The payload of a call. */
  record Range(UUID id, long position, int length) {

    /** Decodes and releases the payload of a call. */
    static Range of(InboundCall call) {
      ByteBuf in = call.takePayload();
      try {
        return new Range(new UUID(in.readLong(), in.readLong()), in.readLong(), in.readInt());
      } finally {
        in.release();
      }
    }

    boolean isWithin(long size) {
      return length > 0
          && length <= FileContents.CHUNK_BYTES
          && position >= 0
          && position <= size - length;
    }
  }

  /** The outcome of an attempt, whose bytes are null if it has failed. */
  @SuppressWarnings("ArrayRecordComponent")
  record Result(byte @Nullable [] bytes, String problem, boolean retryable) {}

  final CompletableFuture<Result> result = new CompletableFuture<>();

  private final Range range;
  private final String caller;
  private final int attempt;
  private final long deadlineNanos;

  ChunkCall(Range range, String caller, int attempt, long deadlineNanos) {
    this.range = range;
    this.caller = caller;
    this.attempt = attempt;
    this.deadlineNanos = deadlineNanos;
  }

  static boolean isChunkCall(InboundCall call) {
    return call.key().service().equals(KEY.service());
  }

  @Override
  public OperationKey key() {
    return KEY;
  }

  @Override
  public int instance() {
    return ANY_INSTANCE;
  }

  @Override
  public ByteBuf takePayload() {
    return Unpooled.buffer(3 * Long.BYTES + Integer.BYTES)
        .writeLong(range.id().getMostSignificantBits())
        .writeLong(range.id().getLeastSignificantBits())
        .writeLong(range.position())
        .writeInt(range.length());
  }

  @Override
  public Object localMessage() {
    return range;
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public int attempt() {
    return attempt;
  }

  @Override
  public Priority priority() {
    return Priority.NORMAL;
  }

  @Override
  public String caller() {
    return caller;
  }

  @Override
  public @Nullable TraceContext trace() {
    return null;
  }

  @Override
  public @Nullable String identity() {
    return null;
  }

  @Override
  protected void onReply(ByteBuf payload, boolean error, LoadReport load) {
    if (error || payload.readableBytes() != range.length()) {
      onUnexpectedReply();
    } else {
      result.complete(new Result(ByteBufUtil.getBytes(payload), "", false));
    }
  }

  @Override
  protected void onLocalReply(Object reply, boolean error, LoadReport load) {
    onUnexpectedReply();
  }

  @Override
  protected void onAccepted(LoadReport load) {
    onUnexpectedReply();
  }

  private void onUnexpectedReply() {
    result.complete(new Result(null, "The reply does not contain the requested bytes", false));
  }

  @Override
  protected void onRefused(Refusal refusal, LoadReport load) {
    result.complete(new Result(null, refusal.detail(), refusal.reason() != RefusalReason.FAILED));
  }

  @Override
  protected void onFailed(LinkFailure failure, boolean mayHaveRun, String detail) {
    result.complete(
        new Result(
            null,
            "The node that received the upload is unavailable ("
                + detail
                + "). The client must upload the file again",
            failure != LinkFailure.DEADLINE));
  }
}
