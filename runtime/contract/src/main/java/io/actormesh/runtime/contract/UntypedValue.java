package io.actormesh.runtime.contract;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The carried form of a value whose declared type is {@code Object}. Unlike JSON, it keeps the
 * class of a number. The names of the records are part of the link and storage formats.
 */
sealed interface UntypedValue {

  int MAX_DEPTH = 64;

  record Text(@Override String value) implements UntypedValue {}

  record Flag(@Override Boolean value) implements UntypedValue {}

  record Int16(@Override Short value) implements UntypedValue {}

  record Int32(@Override Integer value) implements UntypedValue {}

  record Int64(@Override Long value) implements UntypedValue {}

  record Float32(@Override Float value) implements UntypedValue {}

  record Float64(@Override Double value) implements UntypedValue {}

  record Whole(@Override BigInteger value) implements UntypedValue {}

  record Decimal(@Override BigDecimal value) implements UntypedValue {}

  record Time(@Override Instant value) implements UntypedValue {}

  record Id(@Override UUID value) implements UntypedValue {}

  record None() implements UntypedValue {
    @Override
    public @Nullable Object value() {
      return null;
    }
  }

  record Sequence(List<UntypedValue> items) implements UntypedValue {
    @Override
    public Object value() {
      return items.stream()
          .map(UntypedValue::value)
          .collect(Collectors.toCollection(ArrayList::new));
    }
  }

  record Members(Map<String, UntypedValue> entries) implements UntypedValue {
    @Override
    public Object value() {
      Map<String, @Nullable Object> map = new LinkedHashMap<>();
      entries.forEach((key, each) -> map.put(key, each.value()));
      return map;
    }
  }

  @Nullable Object value();

  static UntypedValue of(@Nullable Object value, int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "an untyped value is nested deeper than " + MAX_DEPTH + " levels");
    }
    if (value instanceof List<?> items) {
      return new Sequence(items.stream().map(item -> of(item, depth + 1)).toList());
    }
    if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      Map<String, UntypedValue> entries = new LinkedHashMap<>();
      map.forEach((key, each) -> entries.put((String) key, of(each, depth + 1)));
      return new Members(entries);
    }
    return value == null ? new None() : ofScalar(value);
  }

  private static UntypedValue ofScalar(Object value) {
    return switch (value.getClass().getName()) {
      case "java.lang.String" -> new Text((String) value);
      case "java.lang.Boolean" -> new Flag((Boolean) value);
      case "java.lang.Short" -> new Int16((Short) value);
      case "java.lang.Integer" -> new Int32((Integer) value);
      case "java.lang.Long" -> new Int64((Long) value);
      case "java.lang.Float" -> new Float32((Float) value);
      case "java.lang.Double" -> new Float64((Double) value);
      case "java.math.BigInteger" -> new Whole((BigInteger) value);
      case "java.math.BigDecimal" -> new Decimal((BigDecimal) value);
      case "java.time.Instant" -> new Time((Instant) value);
      case "java.util.UUID" -> new Id((UUID) value);
      default ->
          throw new IllegalArgumentException(
              "an untyped value is a "
                  + value.getClass().getName()
                  + " (expected: a string, number, boolean, Instant, UUID, list, or map with string"
                  + " keys). Declare a record or a sealed interface instead of Object");
    };
  }
}
