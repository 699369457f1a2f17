package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.mapping.Conversion;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The text form of a value in a URL, a header or a server-sent event. Scalars other than arrays
 * have one, and so do enums and the types whose {@code JsonValue} is a scalar or an enum.
 */
public final class JsonText {
  private JsonText() {}

  /** Returns whether a value of the shape, or of an {@code Optional} of it, can be parsed. */
  public static boolean canParse(Shape shape) {
    return parser(shape).isPresent();
  }

  /** Returns whether the values of a shape, or of an {@code Optional} of it, are points in time. */
  public static boolean denotesInstant(Shape shape) {
    Class<?> type = carried(shape).rawType();
    return type == Instant.class || type == OffsetDateTime.class || type == ZonedDateTime.class;
  }

  /** Returns the shape from which an {@code Optional} or a single-valued type is read. */
  public static Shape carried(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return carried(maybe.value());
    }
    return shape instanceof CompositeShape composite && composite.jsonForm().isEmpty()
        ? ValueMapping.of(composite).creator().map(Conversion::shape).orElse(shape)
        : shape;
  }

  static Optional<MapKeyText> parser(Shape shape) {
    return parser(shape, false);
  }

  /** Returns the parser of a shape, which may also accept the spellings of {@link LenientText}. */
  static Optional<MapKeyText> parser(Shape shape, boolean lenient) {
    Optional<MapKeyText> strict = strictParser(shape);
    return lenient && carried(shape) instanceof Shape.Scalar scalar
        ? strict.map(parser -> text -> parser.read(LenientText.normalize(scalar, text)))
        : strict;
  }

  private static Optional<MapKeyText> strictParser(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return strictParser(maybe.value());
    }
    if (!(shape instanceof CompositeShape composite)) {
      return simple(shape);
    }
    if (composite.jsonForm().isPresent()) {
      return Optional.empty();
    }
    return ValueMapping.of(composite)
        .creator()
        .flatMap(
            creator ->
                simple(creator.shape())
                    .map(
                        content ->
                            text ->
                                JsonSingleValue.create(
                                    composite, creator, requireFinite(content.read(text)))));
  }

  static Object requireFinite(Object value) {
    if ((value instanceof Double || value instanceof Float)
        && !Double.isFinite(((Number) value).doubleValue())) {
      throw FieldProblem.unreadable("expected a finite number");
    }
    return value;
  }

  private static Optional<MapKeyText> simple(Shape shape) {
    if (shape instanceof Shape.Constants constants) {
      return Optional.of(new JsonEnum(constants));
    }
    return shape instanceof Shape.Scalar && !shape.rawType().isArray()
        ? Optional.of(MapKeyText.of(shape))
        : Optional.empty();
  }

  /**
   * Returns a function that formats values of the shape, or empty if they have no text form. The
   * function returns null for null and for an empty {@code Optional}.
   */
  public static Optional<Function<@Nullable Object, @Nullable String>> formatter(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return formatter(maybe.value())
          .map(format -> after(value -> ((Optional<?>) value).orElse(null), format));
    }
    if (shape instanceof CompositeShape composite && composite.jsonForm().isEmpty()) {
      return ValueMapping.of(composite)
          .value()
          .filter(value -> simple(value.shape()).isPresent())
          .flatMap(
              value -> formatter(value.shape()).map(format -> after(value.function(), format)));
    }
    return simple(shape).map(JsonText::formatter);
  }

  private static Function<@Nullable Object, @Nullable String> formatter(MapKeyText simple) {
    return value -> {
      if (value instanceof Locale locale) {
        return locale.toLanguageTag();
      }
      return value == null ? null : simple.text(value);
    };
  }

  private static Function<@Nullable Object, @Nullable String> after(
      Function<Object, @Nullable Object> unwrap,
      Function<@Nullable Object, @Nullable String> format) {
    return value -> value == null ? null : format.apply(unwrap.apply(value));
  }

  /** Describes the valid texts for a shape that {@link #canParse} accepts. */
  static String expected(Shape shape) {
    if (shape instanceof CompositeShape composite) {
      return expected(ValueMapping.of(composite).creator().orElseThrow().shape());
    }
    return shape instanceof Shape.Constants constants
        ? new JsonEnum(constants).expected()
        : Expected.text((Shape.Scalar) shape);
  }
}
