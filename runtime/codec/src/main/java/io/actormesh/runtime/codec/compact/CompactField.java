package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.EvolutionLog;
import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * Encodes one field of a {@link CompactRecord}. It is a record because the JIT compiler treats the
 * components of a constant record as constants, and so inlines the getter and the codec.
 *
 * @param index the position in {@link CompositeShape#components}
 * @param shift the position of the field's two bits in the states of its group
 * @param container whether an empty value may be omitted
 */
record CompactField(
    CompositeShape shape,
    int index,
    int shift,
    MethodHandle getter,
    CompactValue codec,
    boolean container) {

  private static final int PRESENT = 0;
  private static final int OMITTED = 1;
  private static final int NULL = 2;

  /** Writes the field, or sets its state in the placeholder at {@code offset}. */
  void write(CompactOutput out, Object record, int offset) {
    try {
      Object value = (Object) getter.invokeExact(record);
      if (value != null && (!container || AbsentValues.isSent(shape, index, value))) {
        codec.write(out, value);
      } else {
        writeState(out, offset, value == null);
      }
    } catch (Throwable thrown) {
      throw failure(thrown, true);
    }
  }

  private void writeState(CompactOutput out, int offset, boolean isNull) {
    int state = isNull && AbsentValues.marksNull(shape, index) ? NULL : OMITTED;
    out.setBits(offset + shift / Byte.SIZE, state << shift % Byte.SIZE);
  }

  /** Reads the field into its place in {@code values}, or applies its default. */
  void read(CompactInput in, @Nullable Object[] values, long states) {
    int state = (int) (states >>> shift) & 3;
    try {
      values[index] = state == PRESENT ? codec.read(in) : absent(state);
    } catch (RuntimeException thrown) {
      throw failure(thrown, false);
    }
  }

  private @Nullable Object absent(int state) {
    if (state != OMITTED && state != NULL) {
      throw CompactInput.malformed("invalid state");
    }
    if (state == NULL && AbsentValues.acceptsNull(shape, index, container)) {
      return null;
    }
    // A primitive and its wrapper have the same schema, so the writer may have had a null.
    if (shape.components().get(index).shape().rawType().isPrimitive()) {
      new EvolutionLog(shape).onNullAsZero(index);
    }
    return shape.missing(AbsentValues.missingValue(shape, index, false));
  }

  private FieldProblem failure(Throwable thrown, boolean writing) {
    RuntimeException cause = UnrolledFields.unchecked(thrown);
    return SecretFields.inComponent(
        writing ? FieldProblem.whileWriting(cause) : FieldProblem.whileReading(cause),
        shape,
        index);
  }
}
