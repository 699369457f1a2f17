package io.actormesh.grpc.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.json.ExternalValues;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.time.Year;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The scalar protobuf types, with conversions to and from the Java scalars that they carry. */
final class ScalarType extends ProtoType {

  /** A scalar protobuf type. The constants are named as in {@code .proto} files. */
  enum Kind {
    BOOL(WireFormat.WIRETYPE_VARINT, false),
    INT32(WireFormat.WIRETYPE_VARINT, 0),
    INT64(WireFormat.WIRETYPE_VARINT, 0L),
    FLOAT(WireFormat.WIRETYPE_FIXED32, 0f),
    DOUBLE(WireFormat.WIRETYPE_FIXED64, 0d),
    STRING(WireFormat.WIRETYPE_LENGTH_DELIMITED, ""),
    BYTES(WireFormat.WIRETYPE_LENGTH_DELIMITED, new byte[0]);

    private final int wireType;

    @SuppressWarnings("ImmutableEnumChecker") // An empty array cannot be modified.
    private final Object zero;

    Kind(int wireType, Object zero) {
      this.wireType = wireType;
      this.zero = zero;
    }
  }

  static final ScalarType INT32 = new ScalarType(Kind.INT32, null, null);
  static final ScalarType INT64 = new ScalarType(Kind.INT64, null, null);

  private final Kind kind;
  private final @Nullable Function<Object, Object> toJava;
  private final @Nullable Function<Object, Object> toProto;

  /** Creates a type. The conversions are null if both sides use the same Java class. */
  private ScalarType(
      Kind kind,
      @Nullable Function<Object, Object> toJava,
      @Nullable Function<Object, Object> toProto) {
    this.kind = kind;
    this.toJava = toJava;
    this.toProto = toProto;
  }

  /** Returns the type of a scalar that is neither a message nor a repeated field. */
  static ScalarType of(Shape.Scalar shape) {
    return switch (shape.name()) {
      case "boolean" -> new ScalarType(Kind.BOOL, null, null);
      case "byte" ->
          narrow(Byte.MIN_VALUE, Byte.MAX_VALUE, Integer::byteValue, v -> (int) (byte) v);
      case "short" ->
          narrow(Short.MIN_VALUE, Short.MAX_VALUE, Integer::shortValue, v -> (int) (short) v);
      case "year" -> narrow(Year.MIN_VALUE, Year.MAX_VALUE, Year::of, v -> ((Year) v).getValue());
      case "int" -> INT32;
      case "long" -> INT64;
      case "float" -> new ScalarType(Kind.FLOAT, ScalarType::requireFinite, null);
      case "double" -> new ScalarType(Kind.DOUBLE, ScalarType::requireFinite, null);
      case "string" -> new ScalarType(Kind.STRING, null, null);
      case "byte-array" -> new ScalarType(Kind.BYTES, null, null);
      case "char-array" ->
          new ScalarType(Kind.STRING, v -> ((String) v).toCharArray(), v -> new String((char[]) v));
      default -> text(shape);
    };
  }

  /** Returns the type of a map key. Protobuf allows only booleans, integers and strings. */
  static ScalarType ofKey(Shape key) {
    return key instanceof Shape.Scalar scalar
            && Set.of("boolean", "byte", "short", "int", "long", "string").contains(scalar.name())
        ? of(scalar)
        : text(key);
  }

  private static ScalarType text(Shape shape) {
    Function<String, Object> parser = ExternalValues.parser(shape).orElseThrow();
    Function<Object, String> formatter = ExternalValues.formatter(shape);
    return new ScalarType(Kind.STRING, v -> parser.apply((String) v), formatter::apply);
  }

  private static ScalarType narrow(
      int min, int max, Function<Integer, Object> toJava, Function<Object, Object> toProto) {
    return new ScalarType(
        Kind.INT32,
        value -> {
          int number = (int) value;
          if (number < min || number > max) {
            throw FieldProblem.unreadable(
                "value is out of range (expected: " + min + " to " + max + ")");
          }
          return toJava.apply(number);
        },
        toProto);
  }

  // JSON requests cannot contain these values either, so services do not expect them.
  private static Object requireFinite(Object number) {
    if (!Double.isFinite(((Number) number).doubleValue())) {
      throw FieldProblem.unreadable("expected a finite number, found " + number);
    }
    return number;
  }

  Kind kind() {
    return kind;
  }

  @Override
  String name() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  int wireType() {
    return kind.wireType;
  }

  @Override
  Object merge(CodedInputStream in, @Nullable Object state, int depth) throws IOException {
    return switch (kind) {
      case BOOL -> in.readBool();
      case INT32 -> readInt32(in);
      case INT64 -> in.readInt64();
      case FLOAT -> in.readFloat();
      case DOUBLE -> in.readDouble();
      case STRING -> in.readStringRequireUtf8();
      case BYTES -> in.readByteArray();
    };
  }

  /**
   * Reads an int32, and rejects a wider value that protobuf would truncate. Some encoders write a
   * negative number as an unsigned 32-bit value.
   */
  private static int readInt32(CodedInputStream in) throws IOException {
    long value = in.readInt64();
    if (value != (int) value && (value >>> Integer.SIZE) != 0) {
      throw FieldProblem.unreadable("value is out of range for int32");
    }
    return (int) value;
  }

  @Override
  Object build(@Nullable Object state) {
    Object value = state == null ? kind.zero : state;
    return toJava == null ? value : toJava.apply(value);
  }

  @Override
  void write(ProtoWriter out, Object javaValue) {
    Object value = toProto == null ? javaValue : toProto.apply(javaValue);
    switch (kind) {
      case BOOL -> out.varint((boolean) value ? 1 : 0);
      case INT32 -> out.varint((int) value);
      case INT64 -> out.varint((long) value);
      case FLOAT -> out.fixed(Float.floatToRawIntBits((float) value), Float.BYTES);
      case DOUBLE -> out.fixed(Double.doubleToRawLongBits((double) value), Double.BYTES);
      case STRING -> out.bytes(((String) value).getBytes(UTF_8));
      case BYTES -> out.bytes((byte[]) value);
    }
  }

  // Converted values are always written. That is valid, and it saves converting them twice.
  @Override
  boolean isDefault(Object value) {
    return toProto == null && kind.zero.equals(value);
  }
}
