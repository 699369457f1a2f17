package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.frame.BaggageFrame;
import io.actormesh.runtime.link.frame.CallFrame;
import io.actormesh.runtime.link.frame.CallHeader;
import io.actormesh.runtime.link.frame.DeliveryFrame;
import io.actormesh.runtime.link.frame.EntityKeyFrame;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.IdempotencyKeyFrame;
import io.actormesh.runtime.link.frame.ReassemblyBudget;
import io.actormesh.runtime.link.frame.ReceivedDefinitions;
import io.actormesh.runtime.replay.DeliveryTag;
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
  private Baggage baggage = Baggage.EMPTY;
  private int client;
  private @Nullable String entityKey;
  private @Nullable String idempotencyKey;
  private @Nullable DeliveryTag delivery;
  private long batchNanos;
  private boolean batchStarted;

  CallIntake(LinkContext context, ReassemblyBudget budget) {
    this.context = context;
    this.budget = budget;
  }

  void onDefine(ByteBuf body) {
    definitions.define(body);
  }

  /** Reads a BAGGAGE frame, which applies to the next call. */
  void onBaggage(ByteBuf body) {
    baggage = BaggageFrame.read(body);
  }

  /** Reads a CLIENT frame, which identifies the ingress client of the next call. */
  void onClient(ByteBuf body) {
    client = body.readInt();
  }

  /** Reads an ENTITY_KEY frame, which applies to the next call. */
  void onEntityKey(ByteBuf body) {
    entityKey = EntityKeyFrame.read(body);
  }

  /** Reads an IDEMPOTENCY_KEY frame, which applies to the next call. */
  void onIdempotencyKey(ByteBuf body) {
    idempotencyKey = IdempotencyKeyFrame.read(body);
  }

  /** Reads a DELIVERY frame, which applies to the next call. */
  void onDelivery(ByteBuf body) {
    delivery = DeliveryFrame.read(body);
  }

  // The pending client hash, baggage and keys are cleared for every call, even a rejected call, so
  // that they never leak into the next call.

  private int takeClient() {
    int taken = client;
    client = 0;
    return taken;
  }

  private @Nullable String takeEntityKey() {
    String taken = entityKey;
    entityKey = null;
    return taken;
  }

  private @Nullable String takeIdempotencyKey() {
    String taken = idempotencyKey;
    idempotencyKey = null;
    return taken;
  }

  private @Nullable DeliveryTag takeDelivery() {
    DeliveryTag taken = delivery;
    delivery = null;
    return taken;
  }

  private Baggage takeBaggage() {
    Baggage taken = baggage;
    baggage = Baggage.EMPTY;
    return taken;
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
        takeClient(),
        takeBaggage(),
        takeEntityKey(),
        takeIdempotencyKey(),
        takeDelivery());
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
