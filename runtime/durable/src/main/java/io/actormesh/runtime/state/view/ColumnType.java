package io.actormesh.runtime.state.view;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The SQL type of a view's column. The values of a type are objects that JDBC drivers accept. */
public enum ColumnType {
  BOOLEAN(Boolean::valueOf),
  INTEGER(Integer::valueOf),
  BIGINT(Long::valueOf),
  REAL(Float::valueOf),
  DOUBLE(Double::valueOf),
  NUMERIC(BigDecimal::new),
  TEXT(text -> text),
  UUID(java.util.UUID::fromString),
  /** An instant, as an {@link OffsetDateTime} in UTC. */
  INSTANT(OffsetDateTime::parse),
  DATE(LocalDate::parse),
  TIME(LocalTime::parse),
  DATE_TIME(LocalDateTime::parse),
  /** A {@code byte[]}. */
  BYTES(null),
  /** A nested value, as a JSON string. */
  JSON(null);

  @SuppressWarnings("ImmutableEnumChecker") // The parsers have no state.
  private final @Nullable Function<String, Object> parser;

  ColumnType(@Nullable Function<String, Object> parser) {
    this.parser = parser;
  }

  /** Returns whether an index may contain a column of this type. */
  public boolean indexable() {
    return parser != null;
  }

  /**
   * Parses the {@code toString()} form of a value of an indexable type.
   *
   * @throws RuntimeException if the text is not such a value
   */
  public Object parse(String text) {
    if (parser == null) {
      throw new IllegalStateException(this + " is not indexable");
    }
    return parser.apply(text);
  }
}
