package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.LocalSerialization;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.UnsentFields;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.contract.BoundedReply;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes and decodes the values of one operation's local calls, so that a test on one node has the
 * outcome of a remote call. It exists only if {@link LocalSerialization} is enabled. An empty
 * result means that the value must be passed unserialized. This class is thread-safe.
 */
public final class LocalRoundTrips<C> {

  private static final Logger LOG = LoggerFactory.getLogger(LocalRoundTrips.class);
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

  private final String service;
  private final Operation<C> operation;
  private final OperationCodec<C> codec;
  private final boolean strict;
  private final IntSupplier maxPayload;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  private LocalRoundTrips(
      ServiceContext context, Operation<C> operation, OperationCodec<C> codec, boolean strict) {
    this.service = context.name();
    this.operation = operation;
    this.codec = codec;
    this.strict = strict;
    this.maxPayload = () -> context.policy().maxPayload();
  }

  /** Returns the instance for an operation, or null if the node does not serialize local calls. */
  public static <C> @Nullable LocalRoundTrips<C> of(
      ServiceContext context, Operation<C> operation, OperationCodec<C> codec) {
    LocalSerialization mode = LocalSerialization.of(context.host().system().settings().config());
    return mode == LocalSerialization.OFF
        ? null
        : new LocalRoundTrips<>(context, operation, codec, mode == LocalSerialization.STRICT);
  }

  Optional<C> message(
      C message,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<Object, NotUsed> argument,
      int maxBytes) {
    return copy(
        "message",
        operation.message(),
        message,
        () -> codec.encodeRequest(message, HEAP, maxBytes),
        bytes -> codec.decodeRequest(bytes, replyTo, argument));
  }

  Optional<Object> reply(Object reply, int maxBytes) {
    return copy(
        "reply",
        operation.reply().orElseThrow(),
        reply,
        () -> codec.encodeReply(reply, HEAP, maxBytes),
        codec::decodeReply);
  }

  Source<Object, NotUsed> requestStream(Source<Object, NotUsed> source) {
    Shape shape = operation.argumentElement().orElseThrow();
    return stream("request stream", shape, codec.argumentElements(), maxPayload, source);
  }

  Source<Object, NotUsed> replyStream(Source<Object, NotUsed> source) {
    Shape shape = operation.replyElement().orElseThrow();
    IntSupplier maxBytes = BoundedReply.appliesTo(operation) ? () -> Integer.MAX_VALUE : maxPayload;
    return stream("reply stream", shape, codec.replyElements(), maxBytes, source);
  }

  private Source<Object, NotUsed> stream(
      String part,
      Shape shape,
      ElementCodec elements,
      IntSupplier maxBytes,
      Source<Object, NotUsed> source) {
    UnaryOperator<Object> unserialized = LocalCopies.of(shape);
    return source.map(
        element -> {
          try {
            return copy(
                    part,
                    shape,
                    element,
                    () -> elements.encode(element, HEAP, maxBytes.getAsInt()),
                    elements::decode)
                .orElseGet(() -> unserialized.apply(element));
          } catch (CodecException e) {
            throw new StreamFailure(
                faultOf(e), "failed to send a stream element: " + e.getMessage());
          }
        });
  }

  private static StreamFault faultOf(CodecException failure) {
    return switch (failure.problem()) {
      case NOT_SERIALIZABLE -> StreamFault.NOT_SERIALIZABLE;
      case NOT_READABLE -> StreamFault.NOT_READABLE;
      case TOO_LARGE -> StreamFault.TOO_LARGE;
    };
  }

  private <T> Optional<T> copy(
      String part, Shape shape, T value, Supplier<ByteBuf> encode, Function<ByteBuf, T> decode) {
    T decoded;
    try {
      ByteBuf bytes = encode.get();
      try {
        decoded = decode.apply(bytes);
      } finally {
        bytes.release();
      }
    } catch (CodecException e) {
      if (strict) {
        throw e;
      }
      report(part, "would fail between nodes: " + e.getMessage());
      return Optional.empty();
    }
    Set<String> lost = strict ? Set.of() : UnsentFields.lostIn(shape, value, decoded);
    if (!lost.isEmpty()) {
      report(part, "would reach another node without the values of " + lost);
    }
    // A test probe usually belongs to another actor system, which its serialized path cannot reach.
    boolean hasReference = operation.usesReferences() && Shapes.hasReference(shape);
    return lost.isEmpty() && !hasReference ? Optional.of(decoded) : Optional.empty();
  }

  private void report(String part, String problem) {
    if (reported.add(part)) {
      LOG.warn(
          "The {} of {}/{} {}. The call is local, so it continues without serialization. To get the"
              + " remote result in tests, set {} = strict",
          part,
          service,
          operation.name(),
          problem,
          LocalSerialization.SETTING);
    }
  }
}
