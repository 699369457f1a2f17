package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.Operation;

/** The Kryo codec, with serializers built from a contract's shapes. */
final class KryoCodec implements PayloadCodec {
  private final ReferenceText references;

  KryoCodec(ReferenceText references) {
    this.references = references;
  }

  @Override
  public String name() {
    return "kryo";
  }

  @Override
  public <C> OperationCodec<C> of(Operation<C> operation) {
    return new FormatOperationCodec<>(operation, new KryoPayloadFormat(references));
  }
}
