package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;

/**
 * A Kryo serializer for the values of one shape. It is stateless, so all threads can share one
 * instance.
 */
abstract class KryoValue extends Serializer<Object> {
  private final KryoFieldFormat wireType;

  KryoValue(KryoFieldFormat wireType) {
    this.wireType = wireType;
  }

  /** Returns the wire type, which lets a reader skip the value without decoding it. */
  final KryoFieldFormat wireType() {
    return wireType;
  }

  /** Reads one value. */
  abstract Object read(Kryo kryo, Input in);

  @Override
  public final Object read(Kryo kryo, Input in, Class<?> type) {
    return read(kryo, in);
  }
}
