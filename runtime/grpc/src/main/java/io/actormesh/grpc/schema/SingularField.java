package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A field with at most one value.
 *
 * @param explicit whether a default value is distinct from an absent field, as in an {@code
 *     optional} field or a member of a {@code oneof}
 * @param javaOptional whether the Java value is an {@code Optional}
 */
record SingularField(ProtoType type, boolean explicit, boolean javaOptional) implements FieldCodec {

  @Override
  public Object merge(CodedInputStream in, int tag, @Nullable Object state, int depth)
      throws IOException {
    type.checkWireType(tag);
    return type.merge(in, state, depth);
  }

  @Override
  public Object build(@Nullable Object state) {
    if (javaOptional) {
      return state == null ? Optional.empty() : Optional.of(type.build(state));
    }
    if (state == null && type instanceof MessageType) {
      throw FieldProblem.unreadable("missing");
    }
    return type.build(state);
  }

  @Override
  public void write(ProtoWriter out, int number, Object value) {
    Object content = javaOptional ? ((Optional<?>) value).orElse(null) : value;
    if (content != null && (explicit || !type.isDefault(content))) {
      type.writeElement(out, number, content);
    }
  }
}
