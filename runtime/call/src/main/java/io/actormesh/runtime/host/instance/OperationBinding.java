package io.actormesh.runtime.host.instance;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.access.OperationAccess;
import io.actormesh.runtime.call.CallChain;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.codec.wire.IncomingValues;
import io.actormesh.runtime.contract.BoundedReply;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.stream.MeshSources;
import io.actormesh.runtime.stream.StreamLifecycle;
import io.actormesh.runtime.stream.StreamRunner;
import io.netty.buffer.ByteBuf;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * An operation bound to the codec that its callers use. There is one binding for each combination
 * of operation and codec, and one for each schema whose requests this node checks. This class is
 * thread-safe.
 */
public final class OperationBinding<C> {

  private final Operation<C> operation;
  private final OperationCodec<C> codec;
  private final ReplySender replySender;
  private final OverloadPropagation.Operation downstreamOverload;
  private final OperationAccess access;
  private final boolean boundedReply;
  private final @Nullable Function<Object, @Nullable Object[]> localFields;
  private final UnaryOperator<Source<Object, NotUsed>> localElements;
  private final @Nullable LocalRoundTrips<C> roundTrips;
  private final @Nullable IncomingValues incoming;
  private final LateCallDetector lateCallDetector = new LateCallDetector();
  private final HangDetector hangDetector = new HangDetector();

  /** An immutable value that is created on first use, possibly by several threads. */
  private @Nullable CallChain chain;

  private int roots;

  /** The time for which a call occupies its actor. */
  final TypicalDuration runTime = new TypicalDuration();

  /** The time from the start of a call until its reply. */
  final TypicalDuration serviceTime = new TypicalDuration();

  public OperationBinding(
      Operation<C> operation,
      OperationCodec<C> codec,
      OverloadPropagation.Operation downstreamOverload,
      OperationAccess access) {
    this(operation, codec, downstreamOverload, access, null, null);
  }

  /**
   * Creates a binding.
   *
   * @param roundTrips serializes local calls, unless it is null
   * @param incoming checks the requests of callers with another schema, unless it is null
   */
  public OperationBinding(
      Operation<C> operation,
      OperationCodec<C> codec,
      OverloadPropagation.Operation downstreamOverload,
      OperationAccess access,
      @Nullable LocalRoundTrips<C> roundTrips,
      @Nullable IncomingValues incoming) {
    this.incoming = incoming;
    this.roundTrips = roundTrips;
    this.downstreamOverload = downstreamOverload;
    this.access = access;
    this.boundedReply = BoundedReply.appliesTo(operation);
    this.operation = operation;
    this.codec = codec;
    this.localFields = LocalCopies.ofFields(operation.message()).orElse(null);
    this.localElements =
        roundTrips != null
            ? roundTrips::requestStream
            : LocalCopies.ofStream(operation.argumentElement());
    this.replySender = new ReplySender(operation, codec, roundTrips);
  }

  /** Returns whether {@code max-payload} does not apply to the reply. */
  boolean hasBoundedReply() {
    return boundedReply;
  }

  /** Returns the chain that consists of one call to this operation. */
  CallChain chain(String service) {
    CallChain known = chain;
    if (known == null) {
      known = CallChain.of(service, name());
      chain = known;
    }
    return known;
  }

  /** Returns the chain of a call that no other call has caused. */
  CallChain newChain(String service, long arrivedNanos) {
    // A lost update is harmless, because the time also tells the calls apart.
    return chain(service).withRoot((arrivedNanos * 1021 + roots++) & Long.MAX_VALUE);
  }

  public String name() {
    return operation.name();
  }

  boolean streamsReply() {
    return operation.streamsReply();
  }

  public boolean oneWay() {
    return operation.oneWay();
  }

  /** Returns whether the operation has a request stream or a reply stream. */
  public boolean isStreaming() {
    return operation.streamsReply() || operation.streamsArgument();
  }

  public boolean hasRequestStream() {
    return operation.streamsArgument();
  }

  /**
   * Returns the state that tracks whether the services that this operation calls are overloaded.
   */
  public OverloadPropagation.Operation downstreamOverload() {
    return downstreamOverload;
  }

  /** Returns the detector for queued calls that can no longer meet their deadline. */
  public LateCallDetector lateCallDetector() {
    return lateCallDetector;
  }

  public HangDetector hangDetector() {
    return hangDetector;
  }

  public OperationAccess access() {
    return access;
  }

  /** Returns the rejection of a call with a value that this node does not know, or null. */
  public @Nullable Refusal refuseUnknownValue(InboundCall call) {
    return incoming == null || call.local()
        ? null
        : incoming
            .findProblem(call.copyPayload())
            .map(problem -> Refusal.of(RefusalReason.INCOMPATIBLE, problem))
            .orElse(null);
  }

  public ReplySender replySender() {
    return replySender;
  }

  /** Returns the request stream of a call as the source that the service consumes. */
  public Source<Object, NotUsed> requestStream(
      InboundCall call,
      Object body,
      StreamLifecycle lifecycle,
      StreamRunner runner,
      Function<StreamFailure, MeshFailure> failureMapper) {
    if (call.local()) {
      Source<Object, NotUsed> elements =
          localElements.apply(
              requireNonNull(operation.argument(operation.messageType().cast(body))));
      return MeshSources.localConsumer(() -> elements, lifecycle, runner, failureMapper);
    }
    return MeshSources.remote(
        call.argument(),
        incoming == null ? codec.argumentElements() : incoming.checking(codec.argumentElements()),
        lifecycle,
        failureMapper);
  }

  /**
   * Returns the request message of a call, with the given reply reference and request stream
   * inserted.
   *
   * @param body the encoded message, which is released even if decoding fails, or the message
   *     object for a local call
   * @param maxBytes the maximum size of a local message, if this node serializes local calls
   */
  public C message(
      Object body,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<Object, NotUsed> argument,
      int maxBytes) {
    if (!(body instanceof ByteBuf payload)) {
      return localMessage(body, replyTo, argument, maxBytes);
    }
    try {
      return codec.decodeRequest(payload, replyTo, argument);
    } finally {
      payload.release();
    }
  }

  private C localMessage(
      Object body,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<Object, NotUsed> argument,
      int maxBytes) {
    C message = operation.messageType().cast(body);
    C decoded =
        roundTrips == null
            ? null
            : roundTrips.message(message, replyTo, argument, maxBytes).orElse(null);
    if (decoded != null) {
      return decoded;
    }
    if (localFields != null) {
      return operation.restore(localFields.apply(message), replyTo, argument);
    }
    C withStream = argument == null ? message : operation.withArgument(message, argument);
    return replyTo == null ? withStream : operation.withReplyTo(withStream, replyTo);
  }
}
