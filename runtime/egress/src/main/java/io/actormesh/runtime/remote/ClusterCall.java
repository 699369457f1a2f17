package io.actormesh.runtime.remote;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.call.UploadTimeout;
import io.actormesh.runtime.config.TextRule;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.frame.CallValueFrames;
import io.actormesh.runtime.link.frame.FullBaggageFrame;
import io.actormesh.runtime.link.frame.LinkProtocolException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header of a call between clusters. On the wire, it is preceded by its length and followed by
 * the message in the link codec. A reader ignores the fields that a later release appends.
 *
 * @param timeout the time that remained until the deadline when the call was sent
 * @param attempt the attempt number, starting at 1
 * @param values the optional values, of which only the client, the baggage, the upload timeout and
 *     the inherited values are sent
 * @param confirmed whether this is a one-way call of a delivery, which waits for its handler
 */
public record ClusterCall(
    OperationKey key,
    String caller,
    Duration timeout,
    Priority priority,
    int attempt,
    @Nullable TraceContext trace,
    @Nullable String identity,
    CallValues values,
    boolean confirmed) {

  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);
  private static final int MAX_ATTEMPT = 1 << 16;

  /** The mode of a confirmed call. */
  private static final int CONFIRMED = 2;

  /** An invalid request ID, which the receiver reads as absent. */
  private static final String NO_REQUEST_ID = " ";

  public ClusterCall {
    require(TextRule.LINE.accepts(caller), "the caller is not " + TextRule.LINE.expected());
    require(attempt >= 1, "the attempt number is less than 1");
    require(identity == null || Identity.isValid(identity), "the identity is invalid");
    timeout = timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    attempt = Math.min(attempt, MAX_ATTEMPT);
  }

  static ClusterCall of(OutboundCall call, long nowNanos) {
    return new ClusterCall(
        call.key(),
        call.caller(),
        Duration.ofNanos(call.deadlineNanos() - nowNanos),
        call.priority(),
        call.attempt(),
        call.trace(),
        call.identity(),
        call.values(),
        call.key().oneWay() && call.values().delivery() != null);
  }

  /** Returns the request body for the message. Does not release the payload. */
  public byte[] encode(ByteBuf payload) {
    ByteBuf out = Unpooled.buffer(256 + key.schema().length() + payload.readableBytes());
    try {
      out.writeInt(0);
      List.of(key.service(), key.operation(), key.codec(), key.schema(), caller)
          .forEach(text -> writeText(out, text));
      out.writeByte(confirmed ? CONFIRMED : key.oneWay() ? 1 : 0)
          .writeLong(timeout.toNanos() / 1000)
          .writeByte(priority.code())
          .writeInt(attempt)
          .writeInt(values.client());
      writeText(out, identity == null ? "" : identity);
      writeText(out, trace == null ? "" : trace.traceparent());
      writeText(out, trace == null ? "" : trace.state());
      // Any other baggage is in the optional fields.
      Map<String, String> entries =
          values.baggage().isBasic() ? values.baggage().toMap() : Map.of();
      out.writeByte(entries.size());
      entries.forEach(
          (name, value) -> {
            writeText(out, name);
            writeText(out, value);
          });
      writeOptionalFields(out);
      out.setInt(0, out.writerIndex() - Integer.BYTES);
      out.writeBytes(payload, payload.readerIndex(), payload.readableBytes());
      return ByteBufUtil.getBytes(out);
    } finally {
      out.release();
    }
  }

  /**
   * Reads the header of a request body, and leaves the reader index at the message.
   *
   * @throws IllegalArgumentException if the header is malformed
   */
  public static ClusterCall decode(ByteBuf body) {
    try {
      ByteBuf in = readField(body);
      String service = readText(in);
      String operation = readText(in);
      String codec = readText(in);
      String schema = readText(in);
      String caller = readText(in);
      int mode = in.readByte();
      OperationKey key = new OperationKey(service, operation, codec, schema, mode != 0);
      Duration timeout = Duration.of(Math.max(0, in.readLong()), ChronoUnit.MICROS);
      Priority priority = Priority.ofCode(in.readByte());
      int attempt = in.readInt();
      int client = in.readInt();
      String identity = readText(in);
      TraceContext trace = TraceContext.parse(readText(in), readText(in)).orElse(null);
      Baggage baggage = Baggage.EMPTY;
      for (int entries = in.readUnsignedByte(); entries > 0; entries--) {
        baggage = baggage.with(readText(in), readText(in));
      }
      InheritedValues inherited = InheritedValues.NONE;
      if (in.isReadable()) {
        inherited = inherited.withRequestId(CallValues.loggable(readText(in)));
      }
      if (in.isReadable()) {
        baggage = FullBaggageFrame.read(in);
      }
      if (in.isReadable()) {
        inherited = inherited.withAuthorities(new Authorities(readText(in)));
      }
      UploadTimeout upload = in.isReadable() ? CallValueFrames.readUpload(in) : UploadTimeout.FIXED;
      require(
          Stream.of(service, operation, codec).allMatch(TextRule.NAME::accepts),
          "the service, operation or codec name is invalid");
      return new ClusterCall(
          key,
          caller,
          timeout,
          priority,
          attempt,
          trace,
          identity.isEmpty() ? null : identity,
          CallValues.of(client, baggage, null, null, null, inherited, null).withUpload(upload),
          mode == CONFIRMED);
    } catch (IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the header is truncated", e);
    } catch (LinkProtocolException e) {
      throw new IllegalArgumentException("the baggage is invalid: " + e.getMessage(), e);
    }
  }

  /**
   * Writes the last fields. They are identified by their position, so an absent value may be
   * omitted only if no other follows it.
   */
  private void writeOptionalFields(ByteBuf out) {
    InheritedValues inherited = values.inherited();
    boolean upload = !values.upload().isFixed();
    boolean authorities = upload || !inherited.authorities().isEmpty();
    boolean fullBaggage = authorities || !values.baggage().isBasic();
    if (fullBaggage || inherited.requestId() != null) {
      writeText(out, requireNonNullElse(inherited.requestId(), NO_REQUEST_ID));
    }
    if (fullBaggage) {
      FullBaggageFrame.writeBody(out, values.baggage());
    }
    if (authorities) {
      writeText(out, inherited.authorities().text());
    }
    if (upload) {
      CallValueFrames.writeUpload(out, values.upload());
    }
  }

  private static void writeText(ByteBuf out, String text) {
    out.writeInt(ByteBufUtil.utf8Bytes(text)).writeCharSequence(text, StandardCharsets.UTF_8);
  }

  private static String readText(ByteBuf in) {
    return readField(in).toString(StandardCharsets.UTF_8);
  }

  private static ByteBuf readField(ByteBuf in) {
    int length = in.readInt();
    require(length >= 0 && length <= in.readableBytes(), "the header is truncated");
    return in.readSlice(length);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
