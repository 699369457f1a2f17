package io.actormesh.runtime.codec.kryo;

import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.FormatOperationCodec;
import io.actormesh.runtime.contract.Operation;

/** The Kryo codec, with serializers built from a contract's shapes. */
public final class KryoCodec implements PayloadCodec {
  private final ReferenceText references;

  public KryoCodec(ReferenceText references) {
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
