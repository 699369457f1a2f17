package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The loops over one group of fields, unrolled into method handles. The JIT compiler turns each
 * into straight code without virtual calls, which takes about half the time of the loop. Creating
 * the handles generates classes, so only frequently used records have them.
 *
 * @param writer the type is {@code (CompactOutput, Object record, int offset) void}
 * @param reader the type is {@code (CompactInput, Object[] values, long states) void}
 * @param creator the type is {@code (CompactInput, long states) Object}
 */
record UnrolledFields(MethodHandle writer, MethodHandle reader, MethodHandle creator) {

  /** Creates the handles for all fields of a record, of which there must be at least one. */
  static UnrolledFields of(CompositeShape shape, List<CompactField> fields) {
    try {
      MethodHandle reader =
          sequence(fields, "read", CompactInput.class, Object[].class, long.class);
      Creator creator = new Creator(shape, fields.size(), reader, shape.restorer());
      return new UnrolledFields(
          sequence(fields, "write", CompactOutput.class, Object.class, int.class),
          reader,
          MethodHandles.lookup()
              .bind(
                  creator,
                  "read",
                  MethodType.methodType(Object.class, CompactInput.class, long.class)));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  /** Returns a handle that calls a method of each field. A balanced tree limits its depth. */
  private static MethodHandle sequence(
      List<CompactField> fields, String method, Class<?>... parameters)
      throws ReflectiveOperationException {
    if (fields.size() == 1) {
      return MethodHandles.lookup()
          .bind(fields.get(0), method, MethodType.methodType(void.class, parameters));
    }
    int half = fields.size() / 2;
    return MethodHandles.foldArguments(
        sequence(fields.subList(half, fields.size()), method, parameters),
        sequence(fields.subList(0, half), method, parameters));
  }

  void write(CompactOutput out, Object record, int offset) {
    try {
      writer.invokeExact(out, record, offset);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  void read(CompactInput in, @Nullable Object[] values, long states) {
    try {
      reader.invokeExact(in, values, states);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  /** Reads the fields and creates the record. */
  Object create(CompactInput in, long states) {
    try {
      return (Object) creator.invokeExact(in, states);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  /** Converts the exception of a method handle to an unchecked one. Rethrows an error. */
  static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException runtime
        ? runtime
        : new IllegalStateException("The record threw " + thrown, thrown);
  }

  /** Reads and creates a record in one method, so that its values need no array and no boxes. */
  record Creator(CompositeShape shape, int size, MethodHandle reader, MethodHandle restorer) {

    Object read(CompactInput in, long states) throws Throwable {
      @Nullable Object[] values = new @Nullable Object[size];
      reader.invokeExact(in, values, states);
      try {
        return (Object) restorer.invokeExact(values);
      } catch (Exception e) {
        throw SecretFields.rejectedBy(shape, unchecked(e), values);
      }
    }
  }
}
