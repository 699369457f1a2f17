package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The codec of a field, which applies the field's cardinality to its {@link ProtoType}. It decodes
 * in the same two phases. Immutable.
 */
interface FieldCodec {

  /** Returns the type of the field, of its elements, or of its map values. */
  ProtoType type();

  /** Reads one occurrence of the field, whose tag has been read, and returns the new state. */
  Object merge(CodedInputStream in, int tag, @Nullable Object state, int depth) throws IOException;

  /** Converts a state to the Java value. The state is null if the field did not occur. */
  Object build(@Nullable Object state);

  /** Writes all occurrences of the field, with their tags. */
  void write(ProtoWriter out, int number, Object value);
}
