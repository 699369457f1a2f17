package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.contract.Shape;
import org.apache.pekko.actor.typed.ActorRef;

/** Encodes an actor reference as text. */
final class KryoReference extends KryoValue {

  private final Shape.Reference shape;
  private final ReferenceText references;

  KryoReference(Shape.Reference shape, ReferenceText references) {
    super(KryoFieldFormat.COUNTED);
    this.shape = shape;
    this.references = references;
    references.prepare(shape);
  }

  @Override
  public void write(Kryo kryo, Output out, Object value) {
    KryoText.write(out, references.write(shape, (ActorRef<?>) value));
  }

  @Override
  Object read(Kryo kryo, Input in) {
    return references.read(shape, KryoText.read(in));
  }
}
