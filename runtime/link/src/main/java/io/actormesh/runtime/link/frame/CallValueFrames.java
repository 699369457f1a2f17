package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallChain;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.UploadTimeout;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.MessageOrder;
import io.actormesh.runtime.replay.DeliveryTag;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Writes the frames that precede a CALL frame, and collects them for the next call of a connection.
 * Not thread-safe.
 */
public final class CallValueFrames {
  private int client;
  private Baggage baggage = Baggage.EMPTY;
  private @Nullable String entityKey;
  private @Nullable String idempotencyKey;
  private @Nullable DeliveryTag delivery;
  private InheritedValues inherited = InheritedValues.NONE;
  private @Nullable MessageOrder order;
  private UploadTimeout upload = UploadTimeout.FIXED;
  private boolean bookkeeping;

  /** Writes one frame for each value that is present. */
  public static void write(FrameWriter writer, ByteBuf out, CallValues values) {
    if (!values.baggage().isBasic()) {
      FullBaggageFrame.write(writer, out, values.baggage());
    } else if (!values.baggage().isEmpty()) {
      BaggageFrame.write(writer, out, values.baggage());
    }
    if (values.client() != 0) {
      writer.client(out, values.client());
    }
    if (values.entityKey() != null) {
      EntityKeyFrame.write(writer, out, values.entityKey());
    }
    if (values.idempotencyKey() != null) {
      IdempotencyKeyFrame.write(writer, out, values.idempotencyKey());
    }
    String requestId = values.inherited().requestId();
    if (requestId != null) {
      int start = writer.begin(out, FrameType.REQUEST_ID, FrameType.OPTIONAL);
      FrameFields.writeText(out, requestId);
      writer.end(out, start);
    }
    Authorities authorities = values.inherited().authorities();
    if (!authorities.isEmpty()) {
      int start = writer.begin(out, FrameType.AUTHORITIES, FrameType.OPTIONAL);
      FrameFields.writeText(out, authorities.text());
      writer.end(out, start);
    }
    CallChain chain = values.inherited().chain();
    if (!chain.isEmpty()) {
      int start = writer.begin(out, FrameType.CHAIN, FrameType.OPTIONAL);
      FrameFields.writeVarint(out, chain.depth());
      FrameFields.writeVarint(out, chain.awaited());
      FrameFields.writeText(out, chain.path());
      FrameFields.writeVarint(out, chain.root());
      writer.end(out, start);
    }
    MessageOrder order = values.order();
    if (order != null) {
      writer.end(out, writer.begin(out, FrameType.ORDERED, FrameType.OPTIONAL));
      int start = writer.begin(out, FrameType.SEQUENCE, FrameType.OPTIONAL);
      out.writeLong(order.sequence()).writeLong(order.number()).writeLong(order.previous());
      writer.end(out, start);
    }
    if (!values.upload().isFixed()) {
      int start = writer.begin(out, FrameType.UPLOAD, FrameType.OPTIONAL);
      writeUpload(out, values.upload());
      writer.end(out, start);
    }
    if (values.bookkeeping()) {
      writer.end(out, writer.begin(out, FrameType.BOOKKEEPING, FrameType.OPTIONAL));
    }
    DeliveryFrame.write(writer, out, values.delivery());
  }

  /** Writes the body of an UPLOAD frame. */
  public static void writeUpload(ByteBuf out, UploadTimeout upload) {
    out.writeLong(upload.timeoutNanos())
        .writeLong(upload.maxExtensionNanos())
        .writeBoolean(upload.paced());
  }

  /** Reads the body of an UPLOAD frame. */
  public static UploadTimeout readUpload(ByteBuf body) {
    return new UploadTimeout(body.readLong(), body.readLong(), body.readBoolean());
  }

  /** Reads a frame if it carries a value, and returns whether it does. */
  public boolean tryRead(int type, ByteBuf body) {
    switch (type) {
      case FrameType.BAGGAGE -> baggage = BaggageFrame.read(body);
      case FrameType.FULL_BAGGAGE -> baggage = FullBaggageFrame.read(body);
      case FrameType.CLIENT -> client = body.readInt();
      case FrameType.ENTITY_KEY -> entityKey = EntityKeyFrame.read(body);
      case FrameType.IDEMPOTENCY_KEY -> idempotencyKey = IdempotencyKeyFrame.read(body);
      case FrameType.DELIVERY -> delivery = DeliveryFrame.read(body);
      case FrameType.REQUEST_ID ->
          inherited = inherited.withRequestId(CallValues.loggable(FrameFields.readText(body)));
      case FrameType.AUTHORITIES -> inherited = inherited.withAuthorities(readAuthorities(body));
      case FrameType.CHAIN -> inherited = inherited.withChain(readChain(body));
      case FrameType.UPLOAD -> upload = readUpload(body);
      case FrameType.BOOKKEEPING -> bookkeeping = true;
      case FrameType.ORDERED -> order = MessageOrder.UNNUMBERED;
      case FrameType.SEQUENCE ->
          order = new MessageOrder(body.readLong(), body.readLong(), body.readLong());
      default -> {
        return false;
      }
    }
    return true;
  }

  private static CallChain readChain(ByteBuf body) {
    return new CallChain(
        FrameFields.readVarint(body),
        FrameFields.readVarint(body),
        FrameFields.readText(body),
        FrameFields.readVarint(body));
  }

  private static Authorities readAuthorities(ByteBuf body) {
    try {
      return new Authorities(FrameFields.readText(body));
    } catch (IllegalArgumentException tooLong) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, String.valueOf(tooLong.getMessage()));
    }
  }

  /**
   * Returns and clears the collected values. Must be called even for a rejected call, so that its
   * values never leak into the next one.
   */
  public CallValues take() {
    CallValues values =
        CallValues.of(client, baggage, entityKey, idempotencyKey, delivery, inherited, order)
            .withUpload(upload)
            .withBookkeeping(bookkeeping);
    bookkeeping = false;
    client = 0;
    baggage = Baggage.EMPTY;
    entityKey = null;
    idempotencyKey = null;
    delivery = null;
    inherited = InheritedValues.NONE;
    order = null;
    upload = UploadTimeout.FIXED;
    return values;
  }
}
