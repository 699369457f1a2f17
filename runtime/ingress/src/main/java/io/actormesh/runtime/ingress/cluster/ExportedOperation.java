package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.codec.wire.IncomingValues;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.remote.ClusterCall;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryScope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** An operation that other clusters can call. Thread-safe. */
final class ExportedOperation<C> {

  private static final int MAX_SCHEMAS = 16;

  private final ServiceContract<C> contract;
  private final Operation<C> operation;
  private final PublishedPolicy policy;
  private final IngressWiring wiring;
  private final Map<String, OperationCodec<C>> codecs = new ConcurrentHashMap<>();

  /** The comparison with each version of the operation that callers have announced. */
  private final Map<OperationKey, Comparison> schemas = new ConcurrentHashMap<>();

  private record Comparison(Optional<String> incompatibility, Optional<IncomingValues> values) {}

  ExportedOperation(
      ServiceContract<C> contract,
      Operation<C> operation,
      PublishedPolicy policy,
      IngressWiring wiring) {
    this.contract = contract;
    this.operation = operation;
    this.policy = policy;
    this.wiring = wiring;
  }

  boolean streamsArgument() {
    return operation.streamsArgument();
  }

  boolean streamsReply() {
    return operation.streamsReply();
  }

  int maxPayload() {
    return policy.current().maxPayload();
  }

  ExportedStreams streams(OperationKey key) {
    OperationCodec<C> codec = codec(key);
    ElementCodec elements = codec.argumentElements();
    return new ExportedStreams(
        contract.name() + "/" + operation.name(),
        compare(key).values().map(values -> values.checking(elements)).orElse(elements),
        codec.replyElements(),
        maxPayload());
  }

  /**
   * Decodes the message and sends it through this node's call path.
   *
   * @param argument the request stream, or null if the operation has none
   * @throws MeshFailure if the call is rejected before it starts
   */
  CompletableFuture<Object> call(
      String cluster,
      ClusterCall call,
      ByteBuf payload,
      @Nullable Source<Object, NotUsed> argument,
      AttachedRequest request) {
    request.setRemoteCall(cluster, call.key(), call.identity());
    int payloadBytes = payload.readableBytes();
    C message = decode(call.key(), payload, argument);
    // The call path fails a call whose deadline has already expired.
    Duration timeout =
        call.timeout().minusNanos(wiring.ticker().nowNanos() - request.startedNanos());
    String caller = MeshCaller.remote(cluster, call.caller());
    // The attempt number reaches the call through its parent context, as for a call by a service.
    CallContext parent =
        new CallContext(
            "",
            operation.name(),
            caller,
            call.priority(),
            wiring.ticker().nowNanos() + timeout.toNanos(),
            call.attempt(),
            call.trace(),
            call.identity(),
            call.values().baggage(),
            call.confirmed() ? newScope() : null,
            call.values().inherited());
    CallOptions options =
        new CallOptions(
            timeout,
            call.priority(),
            caller,
            call.trace(),
            call.identity(),
            call.values().client(),
            null,
            call.values().baggage(),
            null,
            true,
            request.report(),
            payloadBytes,
            null,
            null,
            null,
            parent);
    return wiring.gateway().call(contract, operation, message, options).toCompletableFuture();
  }

  /** Returns a delivery for one call, so that its acknowledgement follows its handler. */
  private DeliveryScope newScope() {
    RandomGenerator random = wiring.random();
    return DeliveryScope.of(
        DeliveryAttempt.ofRequest(random.nextLong()),
        Long.toString(random.nextLong()),
        Long.toString(random.nextLong()));
  }

  private Comparison compare(OperationKey key) {
    if (schemas.size() > MAX_SCHEMAS) {
      schemas.clear();
    }
    return schemas.computeIfAbsent(
        key,
        unused ->
            new Comparison(
                SchemaCompatibility.findIncompatibility(operation.schema(), key.schema()),
                Optional.ofNullable(
                    IncomingValues.of(key.schema(), operation.schema(), key.codec()))));
  }

  private OperationCodec<C> codec(OperationKey key) {
    if (!operation.canCrossClusters()) {
      throw failure(
          FailureCode.INCOMPATIBLE,
          "The operation has actor references or files, so another cluster cannot call it.");
    }
    Optional<String> incompatibility = compare(key).incompatibility();
    if (incompatibility.isPresent()) {
      throw failure(
          FailureCode.INCOMPATIBLE,
          "The contracts of the two clusters are incompatible: " + incompatibility.get());
    }
    if (!Codecs.suitsSchemas(key.codec(), operation.schema(), key.schema())) {
      throw failure(FailureCode.INCOMPATIBLE, "The codec requires equal schemas: " + key.codec());
    }
    try {
      return codecs.computeIfAbsent(key.codec(), name -> Codecs.named(name).of(operation));
    } catch (IllegalArgumentException e) {
      throw failure(FailureCode.INCOMPATIBLE, "Unsupported " + e.getMessage());
    }
  }

  private C decode(OperationKey key, ByteBuf payload, @Nullable Source<Object, NotUsed> argument) {
    OperationCodec<C> codec = codec(key);
    int limit = maxPayload();
    if (payload.readableBytes() > limit) {
      throw failure(
          FailureCode.TOO_LARGE,
          "The message of "
              + payload.readableBytes()
              + " bytes exceeds the receiving cluster's max-payload of "
              + limit
              + " bytes.");
    }
    Optional<String> unknown =
        compare(key).values().flatMap(values -> values.findProblem(ByteBufUtil.getBytes(payload)));
    if (unknown.isPresent()) {
      throw failure(FailureCode.INCOMPATIBLE, unknown.get());
    }
    try {
      return codec.decodeRequest(
          payload, operation.oneWay() ? null : PlaceholderRef.INSTANCE, argument);
    } catch (CodecException e) {
      throw failure(FailureCode.NOT_READABLE, String.valueOf(e.getMessage()));
    }
  }

  /** Returns the encoded reply, which is empty for a one-way call. */
  byte[] encode(OperationKey key, Object reply) {
    if (operation.oneWay()) {
      return new byte[0];
    }
    try {
      ByteBuf encoded = codec(key).encodeReply(reply, ByteBufAllocator.DEFAULT, maxPayload());
      try {
        return ByteBufUtil.getBytes(encoded);
      } finally {
        encoded.release();
      }
    } catch (CodecException e) {
      boolean tooLarge = e.problem() == CodecException.Problem.TOO_LARGE;
      throw failure(
          tooLarge ? FailureCode.REPLY_TOO_LARGE : FailureCode.REPLY_NOT_SERIALIZABLE,
          String.valueOf(e.getMessage()));
    }
  }

  private MeshFailure failure(FailureCode code, String message) {
    return MeshFailure.of(FailureDetail.of(code, contract.name(), operation.name(), message));
  }
}
