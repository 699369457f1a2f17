package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.KeyHash;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.CompactCodec;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.ServiceModes;
import io.actormesh.runtime.policy.ServicePolicy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Function;

/**
 * Selects the codec of an operation for each attempt. With the policy {@code codec = auto}, an
 * endpoint that reads the compact format and has the same schema gets that format, and every other
 * endpoint gets CBOR. This class is thread-safe.
 */
final class WireFormats<C> {

  /** A codec, and the key that announces it on a link. */
  record Format<C>(OperationKey key, OperationCodec<C> codec) {}

  private final Format<C> general;
  private final Format<C> preferred;
  private final long schemaHash;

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
    return usesPreferred(endpoint) ? preferred : general;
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
