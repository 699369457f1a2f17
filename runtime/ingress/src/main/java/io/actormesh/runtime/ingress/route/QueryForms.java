package io.actormesh.runtime.ingress.route;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Normalizes the query parameter formats that common HTTP clients produce. */
public final class QueryForms {

  /**
   * The suffix that axios, jQuery and PHP add to list parameters, as in {@code tags[]=a} or {@code
   * tags[0]=a}.
   */
  private static final Pattern INDEX_SUFFIX = Pattern.compile("\\[\\d*]$");

  /**
   * A timestamp whose UTC offset had an unescaped plus sign, which query decoding converted to a
   * space.
   */
  private static final Pattern TIMESTAMP_WITHOUT_PLUS =
      Pattern.compile(
          "(?<=^|,)(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d[\\d:.]*) (\\d\\d(:?\\d\\d)?(\\[.+])?)(?=,|$)");

  private QueryForms() {}

  /**
   * Returns the parameters keyed by the names that the route declares, excluding ignored
   * parameters.
   *
   * @param query the names of the route's query parameters
   * @param ignored the names to omit unless the route declares them; a trailing {@code *} matches
   *     any suffix
   */
  public static Map<String, List<String>> read(
      Map<String, List<String>> parameters, Set<String> query, List<String> ignored) {
    Map<String, List<String>> result = readFields(parameters, query, ignored);
    result.values().forEach(values -> values.replaceAll(QueryForms::restorePlusSign));
    return result;
  }

  /** Reads the fields of a form like {@link #read}, but leaves their values as they are. */
  public static Map<String, List<String>> readFields(
      Map<String, List<String>> parameters, Set<String> query, List<String> ignored) {
    Map<String, List<String>> result = new LinkedHashMap<>();
    parameters.forEach(
        (name, values) -> {
          String key = declaredName(name, query);
          if (query.contains(key)
              || ignored.stream().noneMatch(pattern -> matches(pattern, name))) {
            result.computeIfAbsent(key, first -> new ArrayList<>()).addAll(values);
          }
        });
    return result;
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.regionMatches(0, pattern, 0, pattern.length() - 1)
        : name.equals(pattern);
  }

  /** Returns the name without an index suffix if the route declares it that way. */
  public static String declaredName(String name, Set<String> query) {
    if (query.contains(name) || !name.endsWith("]")) {
      return name;
    }
    String plain = INDEX_SUFFIX.matcher(name).replaceFirst("");
    return query.contains(plain) ? plain : name;
  }

  private static String restorePlusSign(String value) {
    return value.indexOf(' ') < 0
        ? value
        : TIMESTAMP_WITHOUT_PLUS.matcher(value).replaceAll("$1+$2");
  }
}
