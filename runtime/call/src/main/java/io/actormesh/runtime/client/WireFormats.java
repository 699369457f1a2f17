package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.KeyHash;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.compact.CompactCodec;
import io.actormesh.runtime.codec.wire.OutgoingValues;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.RequestGaps;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.ServiceModes;
import io.actormesh.runtime.policy.ServicePolicy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Selects the codec of an operation for each attempt. With the policy {@code codec = auto}, an
 * endpoint that reads the compact format and has the same schema gets that format, and every other
 * endpoint gets CBOR. This class is thread-safe.
 */
final class WireFormats<C> {

  /** A codec, and the key that announces it on a link. */
  record Format<C>(OperationKey key, OperationCodec<C> codec) {}

  private static final int MAX_SCHEMAS = 16;

  private final Format<C> general;
  private final Format<C> preferred;

  /** The general format, for an endpoint that lacks values that this node then checks for. */
  private final Format<C> checked;

  private final Operation<C> operation;
  private final long schemaHash;

  /** The gaps for each other version of the contract, by its schema. */
  private final Map<String, RequestGaps> gapsBySchema = new ConcurrentHashMap<>();

  WireFormats(
      String service,
      Operation<C> operation,
      ServicePolicy policy,
      Function<String, PayloadCodec> codecs) {
    this.general = format(service, operation, codecs.apply(policy.codec()));
    this.preferred =
        ServiceModes.prefersCompactCodec(policy)
            ? format(service, operation, codecs.apply(CompactCodec.NAME))
            : general;
    this.checked =
        new Format<>(
            new OperationKey(
                service,
                operation.name(),
                general.key().codec(),
                RequestGaps.markChecked(operation.schema()),
                operation.oneWay()),
            general.codec());
    this.operation = operation;
    this.schemaHash = KeyHash.of(operation.schema());
  }

  private static <C> Format<C> format(String service, Operation<C> operation, PayloadCodec codec) {
    return new Format<>(
        new OperationKey(
            service, operation.name(), codec.name(), operation.schema(), operation.oneWay()),
        codec.of(operation));
  }

  /** Returns the format that every endpoint reads. */
  Format<C> general() {
    return general;
  }

  Format<C> of(Endpoint endpoint) {
    if (usesPreferred(endpoint)) {
      return preferred;
    }
    return gaps(endpoint).isEmpty() ? general : checked;
  }

  /** Returns the parts of a request that an endpoint lacks, as far as the registry shows them. */
  RequestGaps gaps(Endpoint endpoint) {
    if (endpoint.hasSchema(schemaHash) || endpoint.info().local()) {
      return RequestGaps.NONE;
    }
    String schema = endpoint.info().schema();
    RequestGaps gaps = gapsBySchema.get(schema);
    if (gaps == null) {
      if (gapsBySchema.size() >= MAX_SCHEMAS) {
        gapsBySchema.clear();
      }
      gaps = RequestGaps.between(operation.schema(), schema);
      gapsBySchema.put(schema, gaps);
    }
    return gaps;
  }

  /** Returns the codec for the elements of a request stream to an endpoint. */
  ElementCodec argumentElements(Endpoint endpoint) {
    ElementCodec codec = of(endpoint).codec().argumentElements();
    SchemaGap gap = gaps(endpoint).elements();
    return gap == null
        ? codec
        : OutgoingValues.checking(gap, operation.argumentElement().orElseThrow(), codec);
  }

  private boolean usesPreferred(Endpoint endpoint) {
    return endpoint.info().codecs().contains(CompactCodec.NAME) && endpoint.hasSchema(schemaHash);
  }

  /** Returns whether an endpoint cannot read a request that was encoded for another one. */
  boolean needsConversion(ByteBuf request, Endpoint endpoint) {
    return preferred.key().codec().equals(CompactCodec.NAME)
        && CompactCodec.isPositional(request)
        && !usesPreferred(endpoint);
  }

  /**
   * Returns a request in the general format, which the compact codec reads too. The message is not
   * encoded again, because its sender may have modified it since the first attempt.
   *
   * @throws CodecException if the request cannot be converted or then exceeds {@code maxBytes}
   */
  ByteBuf convert(ByteBuf request, ByteBufAllocator buffers, int maxBytes) {
    C message = preferred.codec().decodeRequest(request, null);
    return general.codec().encodeRequest(message, buffers, maxBytes);
  }
}
