package io.actormesh.runtime.codec.json;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.codec.value.ScalarText;
import io.actormesh.runtime.contract.Shape;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one text that all spellings of a parameter's value share. Numbers are compared without their
 * scale, and times without their offset. Thread-safe.
 */
public final class CanonicalText {

  private final MapKeyText parser;
  private final @Nullable Function<@Nullable Object, @Nullable String> formatter;
  private final Class<?> type;
  private final boolean optional;

  /** Creates the conversion for a shape that {@link JsonText#canParse} accepts. */
  public CanonicalText(Shape shape) {
    this.parser = JsonText.parser(shape, true).orElseThrow();
    this.formatter = JsonText.formatter(shape).orElse(null);
    this.type = JsonText.carried(shape).rawType();
    this.optional = shape instanceof Shape.Maybe;
  }

  /** Returns whether values can be written as text. A type may have only a creator. */
  public boolean canFormat() {
    return formatter != null;
  }

  /** Returns the canonical form of a text, or null if it is not a valid value. */
  public @Nullable String ofText(String text) {
    try {
      Object value = parser.read(text);
      return ofValue(optional ? Optional.of(value) : value);
    } catch (RuntimeException invalid) {
      // The creator of the application's type may throw any exception.
      return null;
    }
  }

  /** Returns the canonical text of a value, or an empty string if the value is absent. */
  public String ofValue(@Nullable Object value) {
    String text = formatter == null ? null : formatter.apply(value);
    try {
      return text == null ? "" : normalize(text);
    } catch (NumberFormatException | DateTimeException otherFormat) {
      // The JsonValue of a type may have another format than its creator's parameter.
      return requireNonNull(text);
    }
  }

  private String normalize(String text) {
    if (type == BigDecimal.class) {
      return ScalarText.checkScale(new BigDecimal(text)).stripTrailingZeros().toPlainString();
    }
    if (type == OffsetDateTime.class || type == ZonedDateTime.class) {
      return ZonedDateTime.parse(text).toInstant().toString();
    }
    if (type == OffsetTime.class) {
      return OffsetTime.parse(text).withOffsetSameInstant(ZoneOffset.UTC).toString();
    }
    return type != String.class && text.equals("-0.0") ? "0.0" : text;
  }
}
