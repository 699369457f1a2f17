package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.ScalarText;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** Converts a stored scalar to the type that its field has now, by way of its text form. */
final class ScalarChanges {
  private final Shape shape;
  private final String name;
  private final JacksonValue value;
  private final Optional<Function<String, Object>> parser;
  private final boolean integral;
  private final boolean floating;

  /** Whether the type is stored as text. */
  private final boolean readsText;

  ScalarChanges(Shape shape, JacksonValue value) {
    this.shape = shape;
    this.name = shape instanceof Shape.Scalar scalar ? scalar.name() : "enum";
    this.value = value;
    this.parser = ScalarText.parserFor(shape.rawType());
    this.integral = TypeChanges.INTEGERS.contains(name);
    this.floating = name.equals("float") || name.equals("double");
    this.readsText =
        !isPrinted()
            && StoredTag.of(shape) == null
            && !name.equals("year")
            && !name.equals("byte-array");
  }

  /** Returns whether several texts denote one value, so that parsing one could lose its form. */
  private boolean isPrinted() {
    return integral || floating || name.equals("big-decimal") || name.equals("boolean");
  }

  /** Reads a value that has no tag, or the tag of the current type. */
  Object read(JsonParser in) throws IOException {
    JsonToken token = in.currentToken();
    if (token == JsonToken.VALUE_STRING && !readsText) {
      return parse(in.getText(), "a string");
    }
    boolean isNumber = token != null && token.isNumeric();
    if (shape.rawType() == String.class && (isNumber || (token != null && token.isBoolean()))) {
      return isNumber ? number(in).toString() : in.getText();
    }
    if (isNumber && integral && !isSmallInteger(in)) {
      return exactInteger(number(in));
    }
    if (isNumber && (floating || name.equals("big-decimal"))) {
      return sameNumber(in);
    }
    return value.read(in);
  }

  /** Parses the text form of a value of another type. */
  Object parse(String text, String found) {
    Object parsed;
    try {
      parsed = parser.orElseThrow().apply(text);
    } catch (RuntimeException invalid) {
      throw inconvertible(found);
    }
    boolean losesOffset = parsed instanceof Instant && !text.endsWith("Z");
    if (losesOffset || (isPrinted() && !parsed.toString().equals(text))) {
      throw inconvertible(found);
    }
    return parsed;
  }

  private Object exactInteger(Number stored) {
    try {
      BigDecimal exact =
          stored instanceof BigDecimal decimal ? ScalarText.checkScale(decimal) : exact(stored);
      return parser.orElseThrow().apply(exact.toBigIntegerExact().toString());
    } catch (ArithmeticException | NumberFormatException inexact) {
      throw inconvertible("a number");
    }
  }

  private Object sameNumber(JsonParser in) throws IOException {
    Number stored = number(in);
    if (!floating) {
      // The text form converts 0.1 to 0.1, whereas the binary expansion would add digits.
      return stored instanceof BigDecimal ? value.read(in) : parseDecimal(stored.toString());
    }
    Number converted =
        name.equals("float") ? (Number) stored.floatValue() : (Number) stored.doubleValue();
    boolean binary = stored instanceof Double || stored instanceof Float;
    if (binary && Double.compare(stored.doubleValue(), converted.doubleValue()) == 0) {
      return converted;
    }
    if (!binary && Double.isFinite(converted.doubleValue())) {
      BigDecimal written = parseDecimal(stored.toString());
      if (written.compareTo(exact(converted)) == 0
          || written.compareTo(new BigDecimal(converted.toString())) == 0) {
        return converted;
      }
    }
    throw inconvertible("a number");
  }

  private BigDecimal parseDecimal(String text) {
    try {
      return ScalarText.checkScale(new BigDecimal(text));
    } catch (NumberFormatException notFinite) {
      throw inconvertible("a number");
    }
  }

  private static BigDecimal exact(Number number) {
    return number instanceof Double || number instanceof Float
        ? new BigDecimal(number.doubleValue())
        : new BigDecimal(number.toString());
  }

  private boolean isSmallInteger(JsonParser in) throws IOException {
    return in.currentToken() == JsonToken.VALUE_NUMBER_INT
        && (in.getNumberType() != NumberType.BIG_INTEGER || name.equals("big-integer"));
  }

  /** Returns the current number in the type in which it was written. */
  static Number number(JsonParser in) throws IOException {
    return switch (in.getNumberType()) {
      case INT, LONG -> (Number) in.getLongValue();
      case FLOAT -> (Number) in.getFloatValue();
      case DOUBLE -> (Number) in.getDoubleValue();
      case BIG_INTEGER -> in.getBigIntegerValue();
      case BIG_DECIMAL -> in.getDecimalValue();
    };
  }

  private FieldProblem inconvertible(String found) {
    return FieldProblem.unreadable(
        "expected " + name + ", found " + found + " that cannot be converted without loss");
  }
}
