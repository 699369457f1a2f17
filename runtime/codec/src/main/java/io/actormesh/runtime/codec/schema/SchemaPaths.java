package io.actormesh.runtime.codec.schema;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses the lines of a schema, such as {@code cart/event/added.lines[].sku: string}. */
final class SchemaPaths {
  static final String SEPARATOR = ": ";

  /** The service with the stored type, a subtype, a field, an element, a map key or a map value. */
  private static final Pattern SEGMENT = Pattern.compile("^[^/]*/?[^/.\\[{]*|[/.\\[{][^/.\\[{]*");

  private SchemaPaths() {}

  static String pathOf(String line) {
    int end = line.indexOf(SEPARATOR);
    return end < 0 ? line : line.substring(0, end);
  }

  static String typeOf(String line) {
    int end = line.indexOf(SEPARATOR);
    return end < 0 ? "" : line.substring(end + SEPARATOR.length());
  }

  /** Splits a path. Each segment after the first starts with its separator. */
  static List<String> segments(String path) {
    return SEGMENT.matcher(path).results().map(MatchResult::group).toList();
  }
}
