package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Optional;

/**
 * Encodes optionals. In a record, an empty optional is omitted and a present optional is written as
 * its bare value. Elsewhere, a leading byte indicates whether the value is present.
 */
final class KryoOptional extends KryoValue {
  private final KryoValue value;

  KryoOptional(KryoValue value) {
    super(value.wireType());
    this.value = value;
  }

  /** Returns the serializer of the contained value, which a record uses for a present optional. */
  KryoValue value() {
    return value;
  }

  @Override
  public void write(Kryo kryo, Output out, Object optional) {
    Optional<?> maybe = (Optional<?>) optional;
    out.writeBoolean(maybe.isPresent());
    if (maybe.isPresent()) {
      value.write(kryo, out, maybe.get());
    }
  }

  @Override
  Object read(Kryo kryo, Input in) {
    return in.readBoolean() ? Optional.of(value.read(kryo, in)) : Optional.empty();
  }
}
