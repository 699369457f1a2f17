package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.ScalarText;
import io.actormesh.runtime.contract.Shape;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the positional codecs of scalars. */
final class CompactScalars {

  private CompactScalars() {}

  static CompactValue of(Shape.Scalar scalar) {
    Class<?> type = scalar.rawType();
    CompactValue codec = primitive(scalar.name());
    if (codec == null) {
      codec = type.isArray() ? CompactArrays.of(type) : CompactTimes.of(type);
    }
    return codec == null ? other(scalar) : codec;
  }

  private static @Nullable CompactValue primitive(String name) {
    return switch (name) {
      case "string" ->
          CompactValue.of(
              String.class, (out, value) -> out.text.write(value), in -> in.text.read());
      case "boolean" ->
          CompactValue.of(
              Boolean.class,
              (out, value) -> out.writeByte(value ? 1 : 0),
              CompactInput::readBoolean);
      case "byte" -> integer(in -> (byte) in.readSigned(name, Byte.MIN_VALUE, Byte.MAX_VALUE));
      case "short" -> integer(in -> (short) in.readSigned(name, Short.MIN_VALUE, Short.MAX_VALUE));
      case "int" -> integer(in -> (int) in.readSigned(name, Integer.MIN_VALUE, Integer.MAX_VALUE));
      case "long" -> integer(CompactInput::readSigned);
      case "char" ->
          CompactValue.of(
              Character.class,
              (out, value) -> out.writeSigned(value),
              in -> (char) in.readSigned(name, 0, Character.MAX_VALUE));
      case "float" ->
          CompactValue.of(
              Float.class,
              (out, value) -> out.writeFixed32(Float.floatToRawIntBits(value)),
              in -> Float.intBitsToFloat((int) in.readFixed(Float.BYTES)));
      case "double" ->
          CompactValue.of(
              Double.class,
              (out, value) -> out.writeFixed64(Double.doubleToRawLongBits(value)),
              in -> Double.longBitsToDouble(in.readFixed(Double.BYTES)));
      default -> null;
    };
  }

  /** Writes any number, as CBOR does for the elements of a list from an unchecked cast. */
  private static CompactValue integer(Function<CompactInput, Number> reader) {
    return CompactValue.of(
        Number.class, (out, value) -> out.writeSigned(value.longValue()), reader);
  }

  private static CompactValue other(Shape.Scalar scalar) {
    Class<?> type = scalar.rawType();
    if (type == UUID.class) {
      return CompactValue.of(
          UUID.class,
          CompactScalars::writeUuid,
          in -> new UUID(in.readFixed(Long.BYTES), in.readFixed(Long.BYTES)));
    }
    if (type == BigInteger.class) {
      return CompactValue.of(
          BigInteger.class, CompactScalars::writeInteger, CompactScalars::readInteger);
    }
    if (type == BigDecimal.class) {
      return CompactValue.of(
          BigDecimal.class, CompactScalars::writeDecimal, CompactScalars::readDecimal);
    }
    Function<String, Object> parser =
        ScalarText.parserFor(type)
            .orElseThrow(() -> new IllegalArgumentException("scalar: " + scalar.name()));
    return CompactValue.of(
        Object.class,
        (out, value) -> out.text.write(ScalarText.write(type, value)),
        in -> ScalarText.parse(parser, in.text.read(), scalar));
  }

  private static void writeUuid(CompactOutput out, UUID value) {
    out.writeFixed64(value.getMostSignificantBits());
    out.writeFixed64(value.getLeastSignificantBits());
  }

  /** Writes zero and a signed varint, or the two's complement bytes of a larger number. */
  private static void writeInteger(CompactOutput out, BigInteger value) {
    if (value.bitLength() < Long.SIZE) {
      out.writeByte(0);
      out.writeSigned(value.longValue());
    } else {
      out.writeBytes(ScalarText.checkWritable(value).toByteArray());
    }
  }

  private static BigInteger readInteger(CompactInput in) {
    int length = readIntegerLength(in);
    return length == 0 ? BigInteger.valueOf(in.readSigned()) : new BigInteger(in.readBytes(length));
  }

  private static int readIntegerLength(CompactInput in) {
    int length = in.checkCount(in.readUnsigned(), 1);
    if (length > ScalarText.MAX_NUMBER_LENGTH) {
      throw FieldProblem.unreadable(
          "expected a number of at most " + ScalarText.MAX_NUMBER_LENGTH + " bytes");
    }
    return length;
  }

  private static void writeDecimal(CompactOutput out, BigDecimal value) {
    out.writeSigned(ScalarText.checkWritable(value).scale());
    writeInteger(out, value.unscaledValue());
  }

  private static BigDecimal readDecimal(CompactInput in) {
    int scale = (int) in.readSigned("the scale", Integer.MIN_VALUE, Integer.MAX_VALUE);
    int length = readIntegerLength(in);
    return ScalarText.checkScale(
        length == 0
            ? BigDecimal.valueOf(in.readSigned(), scale)
            : new BigDecimal(new BigInteger(in.readBytes(length)), scale));
  }
}
