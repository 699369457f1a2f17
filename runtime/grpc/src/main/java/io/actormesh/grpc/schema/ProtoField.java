package io.actormesh.grpc.schema;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A field of a message.
 *
 * @param jsonName the name in protobuf's JSON format, which is the Java name
 * @param javaName the name of the member whose Javadoc describes the field
 * @param input whether requests can set the field; otherwise it is skipped like an unknown field
 * @param getter reads the field from the Java value of the message; null if replies omit the field
 */
record ProtoField(
    String name,
    String jsonName,
    String javaName,
    int number,
    FieldCodec codec,
    boolean input,
    @Nullable Function<Object, @Nullable Object> getter) {

  /** Returns a field that occurs in both requests and replies. */
  static ProtoField of(
      String javaName, int number, FieldCodec codec, Function<Object, @Nullable Object> getter) {
    return new ProtoField(
        Identifiers.snakeCase(javaName), javaName, javaName, number, codec, true, getter);
  }

  boolean output() {
    return getter != null;
  }

  ProtoField renamed(String newName, String newJsonName) {
    return new ProtoField(newName, newJsonName, javaName, number, codec, input, getter);
  }
}
