package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborCodec;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An encoder and decoder for the values of one shape in the positional format. Every value occupies
 * at least one byte, so the input's size bounds their number. Immutable after initialization.
 */
interface CompactValue {

  String TOO_DEEP = "the nesting depth exceeds the limit of " + CborCodec.MAX_NESTING + " levels";

  void write(CompactOutput out, Object value);

  Object read(CompactInput in);

  /** Returns whether an element may be null. CBOR uses null for an empty optional instead. */
  default boolean isNullable() {
    return true;
  }

  static Object nonNull(@Nullable Object value) {
    if (value == null) {
      throw FieldProblem.unwritable("must not be null");
    }
    return value;
  }

  /** Returns a codec that consists of two functions. */
  static <T> CompactValue of(
      Class<T> type, BiConsumer<CompactOutput, T> writer, Function<CompactInput, T> reader) {
    return new Functions<>(type, writer, reader);
  }

  /** A record, so that the JIT compiler can inline the functions of a constant instance. */
  record Functions<T>(
      Class<T> type, BiConsumer<CompactOutput, T> writer, Function<CompactInput, T> reader)
      implements CompactValue {

    @Override
    public void write(CompactOutput out, Object value) {
      writer.accept(out, type.cast(value));
    }

    @Override
    public Object read(CompactInput in) {
      return reader.apply(in);
    }
  }
}
