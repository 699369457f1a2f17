package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.frame.CallFrame;
import io.actormesh.runtime.link.frame.CallHeader;
import io.actormesh.runtime.link.frame.CallValueFrames;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.ReassemblyBudget;
import io.actormesh.runtime.link.frame.ReceivedDefinitions;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the incoming calls of one connection and, where possible, rejects them based on the
 * header alone.
 */
final class CallIntake {

  private static final long MAX_TIMEOUT_MICROS = TimeUnit.DAYS.toMicros(365);
  private static final OperationKey UNKNOWN_KEY = new OperationKey("", "", "", "", false);

  private final LinkContext context;
  private final ReassemblyBudget budget;
  private final ReceivedDefinitions definitions = new ReceivedDefinitions();
  private final CallValueFrames values = new CallValueFrames();
  private long batchNanos;
  private boolean batchStarted;

  CallIntake(LinkContext context, ReassemblyBudget budget) {
    this.context = context;
    this.budget = budget;
  }

  void onDefine(ByteBuf body) {
    definitions.define(body);
  }

  /** Reads a frame if it carries a value for the next call, and returns whether it does. */
  boolean tryReadValue(int type, ByteBuf body) {
    return values.tryRead(type, body);
  }

  @Nullable OperationKey operation(int number) {
    return definitions.operation(number);
  }

  /** Ends the current read batch, so that the next call gets a new arrival time. */
  void onReadComplete() {
    batchStarted = false;
  }

  /** Reads the header fields of a CALL frame that follow the call ID and the operation ID. */
  CallHeader readHeader(long id, @Nullable OperationKey key, int flags, ByteBuf body) {
    int callerId = FrameFields.readInt(body, Integer.MAX_VALUE, "caller ID");
    int instance = body.readInt();
    long micros = Math.min(Math.max(0, FrameFields.readVarint(body)), MAX_TIMEOUT_MICROS);
    int attempt = FrameFields.readInt(body, Integer.MAX_VALUE, "attempt");
    Priority priority = Priority.ofCode(body.readByte());
    boolean traced = (flags & FrameType.TRACED) != 0;
    TraceContext trace = traced ? CallFrame.readTrace(body) : null;
    boolean identified = (flags & FrameType.IDENTIFIED) != 0;
    String identity = identified ? CallFrame.readIdentity(body) : null;
    long now = batchNow();
    return new CallHeader(
        id,
        key == null ? UNKNOWN_KEY : key,
        definitions.caller(callerId),
        instance,
        now,
        now + TimeUnit.MICROSECONDS.toNanos(micros),
        attempt,
        priority,
        trace,
        identity,
        values.take());
  }

  /** Returns the arrival time of the current read batch. The clock is read only once per batch. */
  private long batchNow() {
    if (!batchStarted) {
      batchStarted = true;
      batchNanos = context.ticker().nowNanos();
    }
    return batchNanos;
  }

  static Refusal unknownOperation(int operation) {
    return Refusal.of(RefusalReason.UNKNOWN_OPERATION, "Undefined operation ID: " + operation);
  }

  Refusal tooManyStreams() {
    return Refusal.of(
            RefusalReason.TOO_MANY_STREAMS,
            "Too many open streams on the connection (link.stream.max-open)")
        .withLimit("link.stream.max-open", context.settings().streams().maxStreams());
  }

  /**
   * Returns the reason to reject a call, or null if the call is admitted. Reserves reassembly
   * memory if the payload is chunked.
   */
  @Nullable Refusal admit(int total, boolean chunked, long unsentBytes) {
    LinkLimits limits = context.limits();
    if (total > limits.maxPayloadBytes()) {
      return Refusal.of(
              RefusalReason.TOO_LARGE,
              "Request size of "
                  + total
                  + " bytes exceeds the limit of "
                  + limits.maxPayloadBytes()
                  + " bytes")
          .withLimit("max-payload", limits.maxPayloadBytes());
    }
    if (unsentBytes > context.unsentReplyBytes()) {
      return Refusal.of(
              RefusalReason.BYTES_FULL,
              "The caller is reading too slowly: " + unsentBytes + " bytes of replies are unread")
          .withLimit("link.max-unsent-replies", context.unsentReplyBytes());
    }
    if (chunked && !budget.fitsConnection(total)) {
      return Refusal.of(
              RefusalReason.BYTES_FULL,
              "Not enough reassembly memory for a large request: the link's limit is "
                  + budget.limit()
                  + " bytes, of which "
                  + budget.reserved()
                  + " are in use")
          .withLimit("link.max-reassembly", budget.limit());
    }
    return chunked && !budget.tryReserve(total)
        ? context.budgetExhausted(RefusalReason.BYTES_FULL, total)
        : null;
  }
}
