package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Generates sample values of shapes. */
public final class SampleValues {
  private static final int MAX_DEPTH = 4;
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private final int round;
  private final Instant start;

  public SampleValues(int round) {
    // A recent date passes a plausibility check in a record's constructor.
    this(round, Instant.ofEpochSecond(1_700_000_000L));
  }

  public SampleValues(int round, Instant start) {
    this.start = start;
    this.round = round;
  }

  public @Nullable Object[] fields(CompositeShape shape) {
    return fields(shape, 0);
  }

  public Object value(Shape shape) {
    return value(shape, 0);
  }

  private @Nullable Object[] fields(CompositeShape shape, int depth) {
    List<Component> components = shape.components();
    @Nullable Object[] fields = new @Nullable Object[components.size()];
    for (int i = 0; i < fields.length; i++) {
      Component component = components.get(i);
      boolean omitted = depth >= MAX_DEPTH && !component.required();
      fields[i] =
          omitted
              ? AbsentValues.missingValue(shape, i, false)
              : value(component.shape(), depth + 1);
    }
    return fields;
  }

  private Object value(Shape shape, int depth) {
    if (shape instanceof CompositeShape composite) {
      return composite.create(fields(composite, depth));
    }
    if (shape instanceof UnionShape union) {
      return value(member(union, depth).shape(), depth);
    }
    if (shape instanceof Shape.Reference) {
      throw new UnsupportedOperationException("An actor reference has no sample value");
    }
    if (shape instanceof Shape.Maybe maybe) {
      return Optional.of(value(maybe.value(), depth));
    }
    if (shape instanceof Shape.Items items) {
      Object element = value(items.element(), depth);
      Collection<Object> collection = AbsentValues.newCollection(items.rawType() == Set.class);
      collection.add(element);
      return collection;
    }
    if (shape instanceof Shape.Entries entries) {
      return new LinkedHashMap<>(
          Map.of(value(entries.key(), depth), value(entries.value(), depth)));
    }
    return shape instanceof Shape.Constants constants
        ? constants.constants().get(round % constants.constants().size())
        : shape instanceof Shape.Nothing nothing ? nothing.instance() : scalar(shape.rawType());
  }

  private UnionShape.Member member(UnionShape union, int depth) {
    return depth >= MAX_DEPTH
        ? union.simplest().orElseThrow()
        : union.members().get(round % union.members().size());
  }

  private Object scalar(Class<?> type) {
    if (type.isArray()) {
      Object array = Array.newInstance(type.getComponentType(), 1);
      Array.set(array, 0, scalar(type.getComponentType()));
      return array;
    }
    if (type == String.class) {
      // Constructors of names and IDs often reject a space.
      return (round % 2 == 0 ? "sample" : "sample ") + round;
    }
    return number(type).or(() -> time(type)).orElseGet(() -> otherScalar(type));
  }

  private Object otherScalar(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "URI" -> URI.create("https://example.org/" + round);
      case "Currency" -> Currency.getInstance("EUR");
      case "Locale" -> Locale.forLanguageTag("de-CH");
      default -> new UUID(round, round);
    };
  }

  private Optional<Object> number(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "boolean", "Boolean" -> Optional.of(round % 2 == 1);
      case "byte", "Byte" -> Optional.of((byte) round);
      case "short", "Short" -> Optional.of((short) round);
      case "int", "Integer" -> Optional.of(round);
      case "long", "Long" -> Optional.of((long) round);
      case "float", "Float" -> Optional.of(round + 0.5f);
      case "double", "Double" -> Optional.of(round + 0.5);
      case "char", "Character" -> Optional.of((char) ('a' + round));
      case "BigInteger" -> Optional.of(BigInteger.valueOf(round));
      case "BigDecimal" -> Optional.of(BigDecimal.valueOf(round, 2));
      default -> Optional.empty();
    };
  }

  private Optional<Object> time(Class<?> type) {
    Instant instant = start.plusSeconds(round);
    var offset = instant.atOffset(ZoneOffset.UTC);
    return switch (type.getSimpleName()) {
      case "Instant" -> Optional.of(instant);
      case "Duration" -> Optional.of(Duration.ofSeconds(round));
      case "Period" -> Optional.of(Period.ofDays(round));
      case "LocalDate" -> Optional.of(offset.toLocalDate());
      case "LocalTime" -> Optional.of(offset.toLocalTime());
      case "LocalDateTime" -> Optional.of(offset.toLocalDateTime());
      case "OffsetTime" -> Optional.of(OffsetTime.of(offset.toLocalTime(), ZoneOffset.UTC));
      case "OffsetDateTime" -> Optional.of(offset);
      case "ZonedDateTime" -> Optional.of(instant.atZone(BERLIN));
      case "Year" -> Optional.of(Year.of(offset.getYear()));
      case "YearMonth" -> Optional.of(java.time.YearMonth.from(offset));
      case "MonthDay" -> Optional.of(java.time.MonthDay.from(offset));
      case "ZoneId" -> Optional.of(BERLIN);
      case "ZoneOffset" -> Optional.of(ZoneOffset.ofHours(1));
      default -> Optional.empty();
    };
  }
}
