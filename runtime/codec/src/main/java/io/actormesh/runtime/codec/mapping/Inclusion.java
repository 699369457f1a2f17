package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.lang.reflect.Array;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rule that omits values of a field from replies, as declared by {@code JsonInclude}.
 *
 * @param omits selects the values to omit
 * @param mayOmitValues whether it can select anything other than null or an empty {@code Optional}
 */
public record Inclusion(Predicate<@Nullable Object> omits, boolean mayOmitValues) {

  /** The default rule, which omits null and an empty {@code Optional}. */
  public static final Inclusion NON_ABSENT = new Inclusion(Inclusion::isAbsent, false);

  /**
   * Returns the rule for a field.
   *
   * @param reader reads the field from an instance of its class
   */
  static Inclusion of(
      ClassMembers owner,
      JacksonAnnotations member,
      Shape shape,
      Function<Object, @Nullable Object> reader) {
    Optional<JacksonAnnotation> ofClass = declared(owner.annotations);
    JacksonAnnotation annotation = declared(member).or(() -> ofClass).orElse(null);
    if (annotation == null) {
      return NON_ABSENT;
    }
    return switch (annotation.text("value")) {
      case "ALWAYS" -> new Inclusion(value -> false, false);
      case "NON_NULL" -> new Inclusion(Objects::isNull, false);
      case "NON_EMPTY" -> nonEmpty(shape);
      case "NON_DEFAULT" ->
          ofClass
              .filter(each -> each.text("value").equals("NON_DEFAULT"))
              .flatMap(each -> nonInitial(owner.type, reader))
              .orElseGet(() -> nonZero(shape));
      case "CUSTOM" -> custom((Class<?>) annotation.get("valueFilter"));
      default -> NON_ABSENT;
    };
  }

  private static Optional<JacksonAnnotation> declared(JacksonAnnotations annotations) {
    return annotations
        .find("JsonInclude")
        .filter(annotation -> !annotation.text("value").equals("USE_DEFAULTS"));
  }

  private static Inclusion nonEmpty(Shape shape) {
    Function<Object, @Nullable Object> toJson =
        shape instanceof CompositeShape composite
            ? ValueMapping.of(composite).value().map(Conversion::function).orElse(value -> value)
            : value -> value;
    return new Inclusion(
        value -> value == null || isEmpty(toJson.apply(value)), !shape.rawType().isPrimitive());
  }

  /** Omits the value that the field has after the constructor without parameters has run. */
  private static Optional<Inclusion> nonInitial(
      Class<?> type, Function<Object, @Nullable Object> reader) {
    try {
      return Invocations.newInstance(type)
          .map(
              instance -> {
                Object initial = reader.apply(instance);
                return new Inclusion(value -> Objects.deepEquals(value, initial), true);
              });
    } catch (RuntimeException getterFailed) {
      return Optional.empty();
    }
  }

  private static Inclusion nonZero(Shape shape) {
    List<Object> zeros = List.of(false, (byte) 0, (short) 0, 0, 0L, 0f, 0d, '\0');
    return shape instanceof CompositeShape
        ? NON_ABSENT
        : new Inclusion(value -> value == null || isEmpty(value) || zeros.contains(value), true);
  }

  /** Omits the values that the filter equals. If it cannot be created, omits all values. */
  private static Inclusion custom(Class<?> filterType) {
    if (filterType == Void.class) {
      return NON_ABSENT;
    }
    Object filter = Invocations.newInstance(filterType).orElse(null);
    return new Inclusion(value -> filter == null || filter.equals(value), true);
  }

  private static boolean isAbsent(@Nullable Object value) {
    return value == null || (value instanceof Optional<?> optional && optional.isEmpty());
  }

  private static boolean isEmpty(@Nullable Object value) {
    return value == null
        || isAbsent(value)
        || (value instanceof String text && text.isEmpty())
        || (value instanceof Collection<?> collection && collection.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty())
        || (value.getClass().isArray() && Array.getLength(value) == 0);
  }
}
