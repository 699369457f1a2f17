package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map field. On the wire, each entry is a message. The last entry for a key wins. */
record MapField(ScalarType key, ProtoType type) implements FieldCodec {
  static final int KEY = 1;
  static final int VALUE = 2;

  /** Returns the name of the entry message that protoc declares for a map field. */
  static String entryName(String fieldName) {
    return Identifiers.pascalCase(fieldName) + "Entry";
  }

  @Override
  public Object merge(CodedInputStream in, int tag, @Nullable Object state, int depth)
      throws IOException {
    if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
      throw FieldProblem.unreadable(
          "expected a map entry (wire type 2), found wire type " + WireFormat.getTagWireType(tag));
    }
    Map<Object, Object> entries = entries(state);
    int outerLimit = in.pushLimit(in.readRawVarint32());
    readEntry(in, entries, depth + 1);
    in.popLimit(outerLimit);
    return entries;
  }

  private void readEntry(CodedInputStream in, Map<Object, Object> entries, int depth) {
    Object keyState = null;
    Object valueState = null;
    try {
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        switch (WireFormat.getTagFieldNumber(tag)) {
          case KEY -> {
            key.checkWireType(tag);
            keyState = key.merge(in, keyState, depth);
          }
          case VALUE -> {
            type.checkWireType(tag);
            valueState = type.merge(in, valueState, depth);
          }
          default -> ProtoInput.skip(in, tag);
        }
      }
      entries.put(key.build(keyState), type.build(valueState));
    } catch (IOException | RuntimeException thrown) {
      throw ProtoInput.whileReading(thrown).atKey(keyState == null ? "" : keyState.toString());
    }
  }

  @SuppressWarnings("unchecked") // Every state was created by this method.
  private static Map<Object, Object> entries(@Nullable Object state) {
    return state == null ? new LinkedHashMap<>() : (Map<Object, Object>) state;
  }

  @Override
  public Object build(@Nullable Object state) {
    return entries(state);
  }

  @Override
  public void write(ProtoWriter out, int number, Object value) {
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
      try {
        out.tag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        int start = out.begin();
        key.writeElement(out, KEY, entry.getKey());
        type.writeElement(out, VALUE, entry.getValue());
        out.end(start);
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).atKey(String.valueOf(entry.getKey()));
      }
    }
  }
}
