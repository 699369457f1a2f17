package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.json.ExternalValues;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A protobuf enum. Its value 0 means "unspecified" and has no Java constant. */
final class EnumType extends NamedType {
  private final Class<?> javaType;
  private final List<Enum<?>> constants;
  private final Map<Integer, Enum<?>> byNumber = new HashMap<>();
  private final int[] numbers;
  private List<String> valueNames = List.of();

  EnumType(Shape.Constants shape, FieldNumbers chosen) {
    super(TypeLabel.of(shape));
    this.javaType = shape.rawType();
    this.constants = shape.constants();
    this.numbers = new int[constants.size()];
    for (int i = 0; i < numbers.length; i++) {
      Enum<?> constant = constants.get(i);
      numbers[i] =
          chosen.choose(
              javaType.getSimpleName() + "." + constant.name(),
              annotations(constant),
              FieldNumbers.of(constant.name()),
              formerNumbers(constant));
      Enum<?> other = byNumber.put(numbers[i], constant);
      if (other != null) {
        throw FieldNumbers.collision(javaType.getName(), other.name(), constant.name());
      }
    }
    constants.forEach(
        constant ->
            formerNumbers(constant).forEach(number -> byNumber.putIfAbsent(number, constant)));
  }

  private static List<Annotation> annotations(Enum<?> constant) {
    return Stream.of(constant.getDeclaringClass().getFields())
        .filter(field -> field.getName().equals(constant.name()))
        .flatMap(field -> Stream.of(field.getAnnotations()))
        .toList();
  }

  private static List<Integer> formerNumbers(Enum<?> constant) {
    return FormerNames.ofConstant(constant).stream().map(FieldNumbers::of).toList();
  }

  /** Returns the name of the value 0. */
  String unspecifiedName() {
    return prefixed("UNSPECIFIED");
  }

  /** Returns the names that the constants have unless they collide. */
  List<String> preferredValueNames() {
    return constants.stream().map(constant -> prefixed(constant.name())).toList();
  }

  /** Appends its number to each name that collides. Must be called before first use. */
  void assignValueNames(Predicate<String> collides) {
    List<String> names = new ArrayList<>(preferredValueNames());
    for (int i = 0; i < numbers.length; i++) {
      if (collides.test(names.get(i))) {
        names.set(i, names.get(i) + "_" + numbers[i]);
      }
    }
    valueNames = List.copyOf(names);
  }

  /** Returns the names of the constants in declaration order. */
  List<String> valueNames() {
    return valueNames;
  }

  /** Returns the number of the constant at the given position in {@link #valueNames()}. */
  int number(int index) {
    return numbers[index];
  }

  // All enums of a protobuf package share one scope for their values.
  private String prefixed(String constant) {
    return (Identifiers.snakeCase(name()) + "_" + Identifiers.snakeCase(constant))
        .toUpperCase(Locale.ROOT);
  }

  @Override
  int wireType() {
    return WireFormat.WIRETYPE_VARINT;
  }

  @Override
  Object merge(CodedInputStream in, @Nullable Object state, int depth) throws IOException {
    return in.readEnum();
  }

  @Override
  Object build(@Nullable Object state) {
    int number = state == null ? 0 : (int) state;
    Enum<?> constant = byNumber.get(number);
    if (constant == null) {
      String found = number == 0 ? unspecifiedName() : "the unknown value " + number;
      throw FieldProblem.unreadable(
          "expected " + ExternalValues.oneOf(valueNames) + ", found " + found);
    }
    return constant;
  }

  @Override
  @SuppressWarnings("EnumOrdinal") // The array has one number for each constant, in the same order.
  void write(ProtoWriter out, Object value) {
    out.varint(numbers[((Enum<?>) javaType.cast(value)).ordinal()]);
  }
}
