package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.FormatOperationCodec;
import io.actormesh.runtime.contract.Operation;
import io.netty.buffer.ByteBuf;

/**
 * The positional codec for nodes whose schemas of an operation are equal. It sends no names, and
 * gives the same values as CBOR. The manual's page on the link protocol describes the format.
 */
public final class CompactCodec implements PayloadCodec {

  /** The name on a link and in the registry. A changed format needs a new name. */
  public static final String NAME = "compact-1";

  /** The first byte of a positional payload. No CBOR item starts with it. */
  static final byte MARKER = (byte) 0xFF;

  private final ReferenceText references;

  public CompactCodec(ReferenceText references) {
    this.references = references;
  }

  /** Returns whether a payload is positional, so that a node with another schema cannot read it. */
  public static boolean isPositional(ByteBuf payload) {
    return payload.isReadable() && payload.getByte(payload.readerIndex()) == MARKER;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public <C> OperationCodec<C> of(Operation<C> operation) {
    return new FormatOperationCodec<>(operation, new CompactPayloadFormat(references));
  }
}
