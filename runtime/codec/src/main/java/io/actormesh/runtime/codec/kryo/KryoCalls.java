package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.KryoBufferOverflowException;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Invokes nested serializers. Values that can contain other values are passed through Kryo, so that
 * it enforces the maximum nesting depth.
 */
final class KryoCalls {
  private KryoCalls() {}

  static void write(Kryo kryo, Output out, KryoValue type, @Nullable Object value) {
    if (value == null) {
      throw FieldProblem.unwritable("must not be null");
    }
    if (type.wireType() == KryoFieldFormat.CHUNK) {
      kryo.writeObject(out, value, type);
    } else {
      type.write(kryo, out, value);
    }
  }

  static Object read(Kryo kryo, Input in, KryoValue type) {
    return type.wireType() == KryoFieldFormat.CHUNK
        ? kryo.readObject(in, Object.class, type)
        : type.read(kryo, in);
  }

  static FieldProblem whileWriting(RuntimeException thrown) {
    return thrown instanceof KryoBufferOverflowException
        ? new FieldProblem(CodecException.Problem.TOO_LARGE, "encoded size exceeds the limit")
        : FieldProblem.whileWriting(thrown);
  }

  /**
   * Writes the number of elements, and returns whether any of them is null. In that case, the
   * number is inverted, and a flag precedes each element.
   */
  static boolean writeCount(Output out, Collection<?> elements) {
    boolean nullable = false;
    for (Object element : elements) {
      nullable |= element == null;
    }
    out.writeVarInt(nullable ? ~elements.size() : elements.size(), true);
    return nullable;
  }

  static void writeElement(
      Kryo kryo, Output out, KryoValue type, @Nullable Object value, boolean nullable) {
    if (nullable) {
      out.writeBoolean(value != null);
    }
    if (value != null || !nullable) {
      write(kryo, out, type, value);
    }
  }

  static @Nullable Object readElement(Kryo kryo, Input in, KryoValue type, boolean nullable) {
    return nullable && !in.readBoolean() ? null : read(kryo, in, type);
  }
}
