package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.Shape;

/** Encodes an empty reply as zero bytes. */
final class KryoEmptyReply extends KryoValue {
  private final Shape.Nothing shape;

  KryoEmptyReply(Shape.Nothing shape) {
    super(KryoFieldFormat.CHUNK);
    this.shape = shape;
  }

  @Override
  public void write(Kryo kryo, Output out, Object value) {
    if (!shape.rawType().isInstance(value)) {
      throw FieldProblem.unwritable("expected " + shape.rawType().getSimpleName());
    }
  }

  @Override
  Object read(Kryo kryo, Input in) {
    return shape.instance();
  }
}
