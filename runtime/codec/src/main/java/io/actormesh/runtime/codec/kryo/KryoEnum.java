package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.Shape;

/** Encodes enums by the names of their constants. */
final class KryoEnum extends KryoValue {
  private final Class<?> type;
  private final MapKeyText names;

  KryoEnum(Shape.Constants shape) {
    super(KryoFieldFormat.COUNTED);
    this.type = shape.rawType();
    this.names = MapKeyText.of(shape, JacksonFormat.WIRE);
  }

  @Override
  public void write(Kryo kryo, Output out, Object value) {
    KryoText.write(out, ((Enum<?>) type.cast(value)).name());
  }

  @Override
  Object read(Kryo kryo, Input in) {
    return names.read(KryoText.read(in));
  }
}
