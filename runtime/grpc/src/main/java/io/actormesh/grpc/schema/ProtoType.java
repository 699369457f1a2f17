package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A protobuf type together with the codec of its Java values. Immutable once the schema is built.
 *
 * <p>Decoding has two phases, because protobuf merges repeated occurrences of a singular field:
 * {@link #merge} accumulates each occurrence in a state, and {@link #build} converts the final
 * state to a Java value.
 */
abstract class ProtoType {

  /** Returns the name of the type, without the package unless it is a well-known type. */
  abstract String name();

  abstract int wireType();

  /**
   * Reads one occurrence of a field and returns the state, which is the partial result of decoding
   * all occurrences so far.
   *
   * @param state the result for the previous occurrence, or null
   * @param depth the number of enclosing messages
   */
  abstract Object merge(CodedInputStream in, @Nullable Object state, int depth) throws IOException;

  /**
   * Converts the result of {@link #merge} to a Java value. Returns the default value of the type if
   * the state is null, which means that the field was absent.
   */
  abstract Object build(@Nullable Object state);

  /** Writes a value without a tag. */
  abstract void write(ProtoWriter out, Object value);

  /** Returns whether a value is the default of the type, which a plain field omits. */
  boolean isDefault(Object value) {
    return false;
  }

  /** Fails unless a field with the given tag can contain this type. */
  final void checkWireType(int tag) {
    int actual = WireFormat.getTagWireType(tag);
    if (actual != wireType()) {
      throw FieldProblem.unreadable(
          String.format(
              Locale.ROOT,
              "expected %s (wire type %d), found wire type %d; regenerate the client from the"
                  + " current .proto file",
              name(),
              wireType(),
              actual));
    }
  }

  /** Writes a collection element or map value with its tag. */
  final void writeElement(ProtoWriter out, int number, @Nullable Object value) {
    if (value == null) {
      throw FieldProblem.unwritable("must not be null");
    }
    out.tag(number, wireType());
    write(out, value);
  }
}
