package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the message that a service has passed to a reply reference. It validates the reply against
 * the contract, encodes it on the replying thread, and completes the call. There is one sender for
 * each combination of operation and codec. This class is thread-safe.
 */
public final class ReplySender {

  /**
   * The result of sending a reply.
   *
   * @param error whether the caller received an error reply or a failure
   * @param refusal the failure that was sent instead of the reply, or null if the reply was sent
   * @param stream the reply stream, or null if the reply is not a stream
   */
  public record SendResult(
      boolean error, @Nullable Refusal refusal, @Nullable HostedStream stream) {
    static final SendResult REPLY = new SendResult(false, null, null);
    static final SendResult ERROR = new SendResult(true, null, null);
  }

  private static final Logger LOG = LoggerFactory.getLogger(ReplySender.class);

  private final AtomicBoolean duplicateReported = new AtomicBoolean();
  private final String messageType;
  private final String operation;
  private final ReplyKind kind;
  private final Map<String, CompositeShape> errors;
  private final @Nullable Class<?> replyClass;
  private final OperationCodec<?> codec;
  private final UnaryOperator<Object> copier;
  private final @Nullable LocalRoundTrips<?> roundTrips;
  private final @Nullable StreamReplies streamReplies;

  ReplySender(
      Operation<?> operation, OperationCodec<?> codec, @Nullable LocalRoundTrips<?> roundTrips) {
    this.operation = operation.name();
    this.messageType = operation.messageType().getSimpleName();
    this.kind = operation.replyKind();
    this.replyClass = operation.replyType().map(ReplySender::rawClass).orElse(null);
    this.codec = codec;
    this.errors = operation.errors();
    this.copier = operation.reply().map(LocalCopies::of).orElseGet(UnaryOperator::identity);
    this.roundTrips = roundTrips;
    this.streamReplies =
        operation
            .replyElement()
            .map(element -> new StreamReplies(operation, element, codec, roundTrips))
            .orElse(null);
  }

  /**
   * Completes the call with the reply, or with a failure that explains why the reply cannot be
   * sent.
   */
  public SendResult send(
      InboundCall call, Object reply, InstanceStreams streams, int maxBytes, LoadReport load) {
    try {
      return trySend(call, reply, streams, maxBytes, load);
    } catch (CodecException e) {
      String detail = String.valueOf(e.getMessage());
      return e.problem() == CodecException.Problem.TOO_LARGE
          ? tooLarge(call, detail, maxBytes, load)
          : reject(call, RefusalReason.REPLY_NOT_SERIALIZABLE, detail, load);
    } catch (RuntimeException | StackOverflowError e) {
      return reject(call, RefusalReason.REPLY_NOT_SERIALIZABLE, RefusalMessages.describe(e), load);
    }
  }

  private SendResult trySend(
      InboundCall call, Object reply, InstanceStreams streams, int maxBytes, LoadReport load) {
    // An operation with a plain reply type can also pass on a rejection, through MeshReplies.
    if (reply instanceof StatusReply<?> status && status.isError()) {
      return sendError(call, DeclaredErrors.textOf(errors, status.getError()), maxBytes, load);
    }
    if (kind != ReplyKind.STATUS) {
      return sendValue(call, reply, streams, maxBytes, load);
    }
    return reply instanceof StatusReply<?> status
        ? sendValue(call, status.getValue(), streams, maxBytes, load)
        : wrongType(call, "a StatusReply", reply, load);
  }

  /** Returns whether the contract declares the exception's class as an error type. */
  boolean declares(Throwable error) {
    return errors.values().stream().anyMatch(type -> type.rawType() == error.getClass());
  }

  @SuppressWarnings("unchecked") // The type of each element is checked when it is emitted.
  private SendResult sendValue(
      InboundCall call, Object value, InstanceStreams streams, int maxBytes, LoadReport load) {
    if (replyClass != null && !replyClass.isInstance(value)) {
      return wrongType(call, replyClass.getName(), value, load);
    }
    if (streamReplies != null) {
      HostedStream stream =
          streamReplies.send(call, (Source<Object, NotUsed>) value, streams, maxBytes, load);
      return new SendResult(false, null, stream);
    } else if (call.local()) {
      var unused = call.replyLocal(localCopy(value, maxBytes), false, load);
    } else {
      var unused = call.reply(codec.encodeReply(value, call.allocator(), maxBytes), false, load);
    }
    return SendResult.REPLY;
  }

  private Object localCopy(Object reply, int maxBytes) {
    return roundTrips == null
        ? copier.apply(reply)
        : roundTrips.reply(reply, maxBytes).orElseGet(() -> copier.apply(reply));
  }

  private SendResult sendError(InboundCall call, String text, int maxBytes, LoadReport load) {
    if (call.local()) {
      var unused = call.replyLocal(text, true, load);
      return SendResult.ERROR;
    }
    if (ByteBufUtil.utf8Bytes(text) > maxBytes) {
      String detail =
          "the text of the error reply exceeds the limit of " + maxBytes + " bytes (max-payload)";
      return tooLarge(call, detail, maxBytes, load);
    }
    ByteBuf encoded = ByteBufUtil.writeUtf8(call.allocator(), text);
    var unused = call.reply(encoded, true, load);
    return SendResult.ERROR;
  }

  private SendResult wrongType(InboundCall call, String expected, Object actual, LoadReport load) {
    String detail =
        "invalid reply type for "
            + operation
            + ": "
            + actual.getClass().getName()
            + " (expected: "
            + expected
            + ")";
    return reject(call, RefusalReason.REPLY_NOT_SERIALIZABLE, detail, load);
  }

  private static SendResult reject(
      InboundCall call, RefusalReason reason, String detail, LoadReport load) {
    return reject(call, Refusal.of(reason, detail), load);
  }

  private static SendResult tooLarge(
      InboundCall call, String detail, int maxBytes, LoadReport load) {
    Refusal refusal = Refusal.of(RefusalReason.REPLY_TOO_LARGE, detail);
    return reject(call, refusal.withLimit("max-payload", maxBytes), load);
  }

  private static SendResult reject(InboundCall call, Refusal refusal, LoadReport load) {
    var unused = call.refuse(refusal, load);
    return new SendResult(true, refusal, null);
  }

  /**
   * Logs, once per operation, that the service has replied twice. The usual cause is a subscriber
   * that the contract treats as a reply reference.
   */
  public void warnOfDuplicateReply(String service) {
    if (duplicateReported.compareAndSet(false, true)) {
      LOG.warn(
          "Discarded a second reply to a call of {}/{}. A reply reference accepts one message. If"
              + " the ActorRef is a subscriber, declare the operation with operation({}.class,"
              + " OperationBuilder::oneWay) and send the message with tell.",
          service,
          operation,
          messageType);
    }
  }

  private static @Nullable Class<?> rawClass(Type type) {
    if (type instanceof Class<?> plain) {
      return plain;
    }
    return type instanceof ParameterizedType generic ? rawClass(generic.getRawType()) : null;
  }
}
