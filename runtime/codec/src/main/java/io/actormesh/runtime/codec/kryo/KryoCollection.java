package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.contract.Shape;
import java.util.Collection;
import java.util.Set;

/** Encodes a list or set as an element count followed by the elements. */
final class KryoCollection extends KryoValue {
  private final boolean unique;
  private final KryoValue element;

  KryoCollection(Shape.Items shape, KryoValue element) {
    super(KryoFieldFormat.CHUNK);
    this.unique = shape.rawType() == Set.class;
    this.element = element;
  }

  @Override
  public void write(Kryo kryo, Output out, Object value) {
    Collection<?> items = (Collection<?>) value;
    boolean nullable = KryoCalls.writeCount(out, items);
    int index = 0;
    for (Object item : items) {
      try {
        KryoCalls.writeElement(kryo, out, element, item, nullable);
      } catch (RuntimeException thrown) {
        throw KryoCalls.whileWriting(thrown).atIndex(index);
      }
      index++;
    }
  }

  @Override
  Object read(Kryo kryo, Input in) {
    int header = in.readVarInt(true);
    boolean nullable = header < -1;
    int count = KryoBounds.requireCount(in, nullable ? ~header : header, 1);

    // Do not presize the collection from the untrusted count. The count is bounded by the payload
    // size, but each element can need more memory than its encoded form.
    Collection<Object> items = AbsentValues.newCollection(unique);
    for (int i = 0; i < count; i++) {
      try {
        items.add(KryoCalls.readElement(kryo, in, element, nullable));
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileReading(thrown).atIndex(i);
      }
    }
    return items;
  }
}
