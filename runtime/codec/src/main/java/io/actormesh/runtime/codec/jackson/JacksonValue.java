package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.JacksonFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * An encoder and decoder for the values of one shape on a Jackson stream. Immutable after
 * initialization.
 */
public abstract class JacksonValue {

  /** Writes one value. */
  public abstract void write(JsonGenerator out, Object value) throws IOException;

  /**
   * Reads one value. The parser must be positioned at the value's first token and is left at its
   * last token.
   */
  public abstract Object read(JsonParser in) throws IOException;

  /** Returns whether a null token is a valid encoding of a value of this shape. */
  public boolean acceptsNull() {
    return false;
  }

  /** Writes a top-level value. Rejects null, because such a value cannot be omitted. */
  public final void writeNonNull(JsonGenerator out, @Nullable Object value) throws IOException {
    if (value == null) {
      throw FieldProblem.unwritable("must not be null");
    }
    write(out, value);
  }

  /** Writes an element of a collection or a value of a map. */
  final void writeElement(JsonGenerator out, @Nullable Object value) throws IOException {
    if (value == null && !acceptsNull()) {
      out.writeNull();
    } else {
      writeNonNull(out, value);
    }
  }

  /** Reads an element, which may be null unless it comes from an HTTP client. */
  final @Nullable Object readElement(JsonParser in, JacksonFormat format) throws IOException {
    return in.currentToken() == JsonToken.VALUE_NULL
            && format != JacksonFormat.JSON
            && !acceptsNull()
        ? null
        : read(in);
  }

  public static void expect(JsonParser in, JsonToken token, String expected) throws IOException {
    if (in.currentToken() != token) {
      throw unexpected(in, expected);
    }
  }

  public static FieldProblem unexpected(JsonParser in, String expected) {
    return FieldProblem.unreadable(
        "expected " + expected + ", found " + describe(in.currentToken()));
  }

  private static String describe(@Nullable JsonToken token) {
    if (token == null) {
      return "the end of the input";
    }
    return switch (token) {
      case START_OBJECT, END_OBJECT -> "an object";
      case START_ARRAY, END_ARRAY -> "an array";
      case FIELD_NAME -> "a field name";
      case VALUE_STRING -> "a string";
      case VALUE_NUMBER_INT -> "an integer";
      case VALUE_NUMBER_FLOAT -> "a decimal number";
      case VALUE_TRUE, VALUE_FALSE -> "a boolean";
      case VALUE_NULL -> "null";
      case VALUE_EMBEDDED_OBJECT -> "bytes";
      case NOT_AVAILABLE -> "nothing";
    };
  }
}
