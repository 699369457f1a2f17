package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.BinaryForms;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.ScalarText;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.util.UUID;
import java.util.function.Function;

/**
 * Encodes scalars. Types are never coerced: neither {@code "1"} nor {@code 1.0} is accepted as an
 * int.
 */
public final class JacksonScalars {
  private JacksonScalars() {}

  private interface Writer {
    void write(JsonGenerator out, Object value) throws IOException;
  }

  private interface Reader {
    Object read(JsonParser in) throws IOException;
  }

  private static final class Simple extends JacksonValue {
    private final Writer writer;
    private final Reader reader;

    Simple(Writer writer, Reader reader) {
      this.writer = writer;
      this.reader = reader;
    }

    @Override
    public void write(JsonGenerator out, Object value) throws IOException {
      writer.write(out, value);
    }

    @Override
    public Object read(JsonParser in) throws IOException {
      return reader.read(in);
    }
  }

  public static JacksonValue of(Shape.Scalar scalar, JacksonFormat format) {
    return switch (scalar.name()) {
      case "boolean" ->
          new Simple((out, v) -> out.writeBoolean((boolean) v), JacksonScalars::readBoolean);
      case "byte" -> integer(scalar, Byte.MIN_VALUE, Byte.MAX_VALUE, n -> (byte) (long) n);
      case "short" -> integer(scalar, Short.MIN_VALUE, Short.MAX_VALUE, n -> (short) (long) n);
      case "int" -> integer(scalar, Integer.MIN_VALUE, Integer.MAX_VALUE, n -> (int) (long) n);
      case "long" -> integer(scalar, Long.MIN_VALUE, Long.MAX_VALUE, n -> n);
      case "year" ->
          new Simple(
              (out, v) -> out.writeNumber(((Year) v).getValue()),
              in -> Year.of((int) readInteger(in, "year", Year.MIN_VALUE, Year.MAX_VALUE)));
      case "float" ->
          new Simple((out, v) -> out.writeNumber((float) v), in -> readFloat(in, format));
      case "double" ->
          new Simple((out, v) -> out.writeNumber((double) v), in -> readDouble(in, format));
      case "big-integer" ->
          new Simple(
              (out, v) ->
                  out.writeNumber(
                      format == JacksonFormat.JSON
                          ? (BigInteger) v
                          : ScalarText.checkWritable((BigInteger) v)),
              JacksonScalars::readBigInteger);
      case "big-decimal" ->
          new Simple(
              (out, v) ->
                  out.writeNumber(
                      format == JacksonFormat.JSON
                          ? (BigDecimal) v
                          : ScalarText.checkWritable((BigDecimal) v)),
              JacksonScalars::readBigDecimal);
      default -> scalar.rawType().isArray() ? array(scalar, format) : textCodec(scalar, format);
    };
  }

  private static JacksonValue array(Shape.Scalar scalar, JacksonFormat format) {
    return switch (scalar.name()) {
      case "byte-array" ->
          new Simple((out, v) -> out.writeBinary((byte[]) v), JacksonScalars::readBytes);
      case "char-array" ->
          new Simple(
              (out, v) -> out.writeString(new String((char[]) v)),
              in -> {
                String text = text(in, "a string");
                return (format == JacksonFormat.JSON ? requireWellFormed(text) : text)
                    .toCharArray();
              });
      default -> {
        Class<?> element = scalar.rawType().getComponentType();
        yield new JacksonArray(element, of(new Shape.Scalar(element, element.getName()), format));
      }
    };
  }

  private static JacksonValue textCodec(Shape.Scalar scalar, JacksonFormat format) {
    if (format != JacksonFormat.JSON && scalar.rawType() == UUID.class) {
      return new Simple(
          (out, v) -> out.writeBinary(BinaryForms.toBytes((UUID) v)),
          in -> BinaryForms.toUuid(readBytes(in)));
    }
    if (format != JacksonFormat.JSON && scalar.rawType() == Instant.class) {
      return secondsCodec((out, v) -> write(out, (Instant) v), BinaryForms::toInstant);
    }
    if (format != JacksonFormat.JSON && scalar.rawType() == Duration.class) {
      return secondsCodec((out, v) -> write(out, (Duration) v), BinaryForms::toDuration);
    }
    if (scalar.rawType() == String.class) {
      return new Simple(
          (out, v) -> CborText.write(out, (String) v),
          format == JacksonFormat.JSON
              ? in -> requireWellFormed(text(in, "string"))
              : in -> text(in, "string"));
    }
    Function<String, Object> parser =
        ScalarText.parserFor(scalar.rawType())
            .orElseThrow(() -> new IllegalArgumentException("scalar: " + scalar.name()));
    Class<?> type = scalar.rawType() == char.class ? Character.class : scalar.rawType();
    return new Simple(
        (out, v) ->
            CborText.write(
                out,
                format == JacksonFormat.JSON
                    ? ScalarText.writeJson(type, v)
                    : ScalarText.write(type, v)),
        in -> {
          if (in.currentToken() != JsonToken.VALUE_STRING && !CborText.isCodeUnits(in)) {
            throw JacksonValue.unexpected(in, Expected.text(scalar));
          }
          String text = text(in, "string");
          return ScalarText.parse(
              parser, format == JacksonFormat.JSON ? requireWellFormed(text) : text, scalar);
        });
  }

  /**
   * Returns a codec that writes seconds and nanoseconds as an array of two integers, which is ten
   * times cheaper to parse than ISO-8601 text.
   */
  private static JacksonValue secondsCodec(Writer writer, BinaryForms.TimeFactory factory) {
    return new Simple(
        writer,
        in -> {
          JacksonValue.expect(in, JsonToken.START_ARRAY, "seconds and nanoseconds");
          in.nextToken();
          long seconds = readInteger(in, "seconds", Long.MIN_VALUE, Long.MAX_VALUE);
          in.nextToken();
          long nanos = readInteger(in, "nanoseconds", 0, BinaryForms.MAX_NANOS);
          in.nextToken();
          JacksonValue.expect(in, JsonToken.END_ARRAY, "the end of seconds and nanoseconds");
          return factory.of(seconds, (int) nanos);
        });
  }

  private static void write(JsonGenerator out, Instant instant) throws IOException {
    writePair(out, instant.getEpochSecond(), instant.getNano());
  }

  private static void write(JsonGenerator out, Duration duration) throws IOException {
    writePair(out, duration.toSeconds(), duration.toNanosPart());
  }

  private static void writePair(JsonGenerator out, long seconds, int nanos) throws IOException {
    out.writeStartArray(null, 2);
    out.writeNumber(seconds);
    out.writeNumber(nanos);
    out.writeEndArray();
  }

  private static JacksonValue integer(
      Shape.Scalar scalar, long min, long max, Function<Long, Object> narrow) {
    return new Simple(
        (out, v) -> out.writeNumber(((Number) v).longValue()),
        in -> narrow.apply(readInteger(in, scalar.name(), min, max)));
  }

  private static long readInteger(JsonParser in, String name, long min, long max)
      throws IOException {
    JacksonValue.expect(in, JsonToken.VALUE_NUMBER_INT, name);
    if (in.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
      throw FieldProblem.unreadable("value is out of range for " + name);
    }
    long value = in.getLongValue();
    if (value < min || value > max) {
      throw FieldProblem.unreadable("value is out of range for " + name);
    }
    return value;
  }

  private static Object readBoolean(JsonParser in) {
    return switch (in.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      default -> throw JacksonValue.unexpected(in, "boolean");
    };
  }

  private static Object readFloat(JsonParser in, JacksonFormat format) throws IOException {
    requireNumber(in, "float");
    float value = in.getFloatValue();
    return format != JacksonFormat.JSON || Float.isFinite(value) ? value : outOfRange("float");
  }

  private static Object readDouble(JsonParser in, JacksonFormat format) throws IOException {
    requireNumber(in, "double");
    double value = in.getDoubleValue();
    return format != JacksonFormat.JSON || Double.isFinite(value) ? value : outOfRange("double");
  }

  private static Object outOfRange(String name) {
    throw FieldProblem.unreadable("value is out of range for " + name);
  }

  private static Object readBigInteger(JsonParser in) throws IOException {
    JacksonValue.expect(in, JsonToken.VALUE_NUMBER_INT, "an integer");
    return in.getBigIntegerValue();
  }

  private static Object readBigDecimal(JsonParser in) throws IOException {
    requireNumber(in, "a number");
    return ScalarText.checkScale(in.getDecimalValue());
  }

  private static void requireNumber(JsonParser in, String name) {
    JsonToken token = in.currentToken();
    if (token != JsonToken.VALUE_NUMBER_FLOAT && token != JsonToken.VALUE_NUMBER_INT) {
      throw JacksonValue.unexpected(in, name);
    }
  }

  private static String text(JsonParser in, String name) throws IOException {
    if (CborText.isCodeUnits(in)) {
      return CborText.readCodeUnits(in);
    }
    JacksonValue.expect(in, JsonToken.VALUE_STRING, name);
    return in.getText();
  }

  /**
   * Returns the text after checking that it has no unpaired surrogate. A JSON escape sequence can
   * produce an unpaired surrogate, which cannot be encoded as UTF-8 for another node.
   */
  public static String requireWellFormed(String text) {
    if (!CborText.isWellFormed(text)) {
      throw FieldProblem.unreadable("text contains an unpaired surrogate");
    }
    return text;
  }

  private static byte[] readBytes(JsonParser in) throws IOException {
    JsonToken token = in.currentToken();
    if (token != JsonToken.VALUE_EMBEDDED_OBJECT && token != JsonToken.VALUE_STRING) {
      throw JacksonValue.unexpected(in, "bytes");
    }
    return in.getBinaryValue();
  }
}
