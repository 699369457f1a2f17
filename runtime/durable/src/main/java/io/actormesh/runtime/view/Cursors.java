package io.actormesh.runtime.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.state.view.RowQuery.Position;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The text form of a position in a query: a checksum, the key and the sort values, separated by NUL
 * and encoded with URL-safe Base64.
 *
 * <p>The checksum also covers the query, so that a damaged cursor and the cursor of another query
 * are detected. It need not be secret: the filters come from the query and not from the cursor, so
 * a forged cursor selects no other rows.
 */
final class Cursors {

  private static final int MAX_LENGTH = 16 * 1024;
  private static final String SEPARATOR = "\0";
  private static final String VALUE_PREFIX = "=";

  private Cursors() {}

  static String encode(String view, QueryPlan plan, Position position) {
    StringBuilder body = new StringBuilder(position.key());
    for (Object value : position.values()) {
      body.append(SEPARATOR).append(value == null ? "" : VALUE_PREFIX + value);
    }
    CRC32 checksum = new CRC32();
    checksum.update((view + SEPARATOR + plan.identity() + SEPARATOR + body).getBytes(UTF_8));
    String text = Long.toString(checksum.getValue(), Character.MAX_RADIX) + SEPARATOR + body;
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  /** Returns the position in a cursor, or empty if the text is not a cursor of the query. */
  static Optional<Position> decode(String view, QueryPlan plan, String cursor) {
    if (cursor.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    try {
      String[] parts =
          new String(Base64.getUrlDecoder().decode(cursor), UTF_8).split(SEPARATOR, -1);
      List<Column> columns = plan.sortColumns();
      if (parts.length != columns.size() + 2) {
        return Optional.empty();
      }
      List<@Nullable Object> values = new ArrayList<>();
      for (int i = 0; i < columns.size(); i++) {
        values.add(parse(columns.get(i), parts[i + 2]));
      }
      Position position = new Position(values, parts[1]);
      return encode(view, plan, position).equals(cursor) ? Optional.of(position) : Optional.empty();
    } catch (RuntimeException malformed) {
      return Optional.empty();
    }
  }

  private static @Nullable Object parse(Column column, String part) {
    return part.isEmpty()
        ? null
        : ColumnValues.convert(
            column.type(), column.type().parse(part.substring(VALUE_PREFIX.length())));
  }
}
