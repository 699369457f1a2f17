package io.actormesh.runtime.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shortens text to the size of an index entry. The result ends with a hash of the whole text, so
 * filters stay exact, and only the order of values with a long common prefix is affected.
 */
final class IndexedText {

  /** The size of all fields of an index up to which no value is changed. */
  private static final int MAX_BYTES = 1500;

  private static final int HASH_BYTES = 37;
  private static final int MIN_BYTES = 64;

  /** The size of an element of a list, which does not count toward {@link #MAX_BYTES}. */
  static final int ELEMENT_BYTES = 300;

  private IndexedText() {}

  /**
   * Returns the stored value of a column. It depends only on the columns that precede this one in
   * all of its indexes, because a query that filters on it has their values too.
   */
  static @Nullable Object fit(
      ViewTable table, Column column, Function<Column, @Nullable Object> values) {
    Object value = values.apply(column);
    if (column.element() || !(value instanceof String text) || !mayShorten(text)) {
      return value;
    }
    List<List<Column>> prefixes =
        table.indexes().stream()
            .filter(index -> index.contains(column))
            .map(index -> index.subList(0, index.indexOf(column)))
            .toList();
    if (prefixes.isEmpty()) {
      return text;
    }
    int used =
        prefixes.get(0).stream()
            .filter(
                other ->
                    !other.element()
                        && prefixes.stream().allMatch(prefix -> prefix.contains(other)))
            .map(values)
            .filter(Objects::nonNull)
            .mapToInt(ColumnValues::indexBytes)
            .sum();
    return shorten(text, Math.max(MIN_BYTES, MAX_BYTES - used));
  }

  static boolean mayShorten(String text) {
    return ColumnValues.indexBytes(text) > MIN_BYTES;
  }

  static Object fitElement(Object value) {
    return value instanceof String text ? shorten(text, ELEMENT_BYTES) : value;
  }

  private static String shorten(String text, int limit) {
    if (ColumnValues.indexBytes(text) <= limit) {
      return text;
    }
    CharBuffer prefix = CharBuffer.wrap(text);
    var unusedOverflow =
        UTF_8.newEncoder().encode(prefix, ByteBuffer.allocate(limit - HASH_BYTES), true);
    return text.substring(0, prefix.position()) + hashSuffix(text);
  }

  /** Returns the suffix that keeps an altered text distinct from all others. */
  static String hashSuffix(String text) {
    return "#" + DerivedIds.of(Arrays.toString(text.chars().toArray()));
  }
}
