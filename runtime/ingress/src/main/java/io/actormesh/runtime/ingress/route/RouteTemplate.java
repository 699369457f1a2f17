package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.ContractFindings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path template of a route, such as {@code /orders/{id}/lines{?page,size}}. Each segment is
 * either a literal, or a parameter with an optional literal suffix. Query parameters follow the
 * path, in RFC 6570 syntax.
 *
 * @param text the template as declared, without the query part
 * @param segments the path segments in order; empty for {@code /}
 * @param query the names of the query parameters
 */
public record RouteTemplate(String text, List<Segment> segments, List<String> query) {

  private static final Pattern QUERY = Pattern.compile("(?<path>[^?]*)\\{\\?(?<names>[^{}]*)}");
  private static final Pattern PARAMETER =
      Pattern.compile("\\{(?<name>[^{}?]*)}(?<suffix>[A-Za-z0-9._~:-]*)");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_$][A-Za-z0-9_$]*");
  // Literals may contain only characters that never need percent-encoding, so that each path has a
  // single representation.
  private static final Pattern LITERAL = Pattern.compile("[A-Za-z0-9._~-]+");

  /** The literals of plain handlers, which are compared with decoded segments. */
  static final Pattern ANY_LITERAL = Pattern.compile("[A-Za-z0-9._~!$&'()+,;=:@-]+");

  public RouteTemplate {
    segments = List.copyOf(segments);
    query = List.copyOf(query);
  }

  /**
   * A path segment, which is either literal text or the name of a parameter.
   *
   * @param suffix the literal text after a parameter, such as {@code .png}
   */
  public record Segment(String text, boolean parameter, String suffix) {}

  /** Returns the names of the path parameters, in order. */
  List<String> parameters() {
    return segments.stream().filter(Segment::parameter).map(Segment::text).toList();
  }

  /**
   * Returns the path with the parameter names removed. Templates with the same shape match the same
   * requests.
   */
  public String shape() {
    StringBuilder shape = new StringBuilder();
    segments.forEach(
        segment ->
            shape
                .append('/')
                .append(segment.parameter() ? "{}" + segment.suffix() : segment.text()));
    return shape.isEmpty() ? "/" : shape.toString();
  }

  /**
   * Compares two templates that match the same path. The one that first has a literal instead of a
   * parameter, or a longer suffix, is more specific and sorts first.
   */
  public int compareSpecificity(RouteTemplate other) {
    return Arrays.compare(other.ranks(), ranks());
  }

  private int[] ranks() {
    return segments.stream()
        .mapToInt(segment -> segment.parameter() ? segment.suffix().length() : Integer.MAX_VALUE)
        .toArray();
  }

  /** Parses a template and adds any problems to {@code findings}. */
  static RouteTemplate parse(String template, ContractFindings findings) {
    Matcher withQuery = QUERY.matcher(template);
    boolean hasQuery = withQuery.matches();
    String path = hasQuery ? withQuery.group("path") : template;
    List<String> query = hasQuery ? names(withQuery.group("names"), findings) : List.of();
    RouteTemplate parsed = new RouteTemplate(path, segments(path, LITERAL, findings), query);
    checkDuplicates(parsed.parameters(), findings);
    checkDuplicates(query, findings);
    return parsed;
  }

  private static List<String> names(String list, ContractFindings findings) {
    List<String> names = List.of(list.split(",", -1));
    for (String name : names) {
      checkName(name, findings);
    }
    return names;
  }

  static List<Segment> segments(String path, Pattern literal, ContractFindings findings) {
    if (!path.startsWith("/")) {
      findings.add("the path does not start with '/'", "Use '/" + path + "'");
      return List.of();
    }
    List<Segment> segments = new ArrayList<>();
    if (path.length() > 1) {
      for (String segment : path.substring(1).split("/", -1)) {
        segments.add(segment(segment, literal, findings));
      }
    }
    return segments;
  }

  private static Segment segment(String text, Pattern literal, ContractFindings findings) {
    Matcher parameter = PARAMETER.matcher(text);
    if (parameter.matches()) {
      checkName(parameter.group("name"), findings);
      return new Segment(parameter.group("name"), true, parameter.group("suffix"));
    }
    if (!literal.matcher(text).matches() || text.equals(".") || text.equals("..")) {
      findings.add(
          "path segment '" + text + "' is neither a valid literal nor a single parameter",
          "Use only letters, digits and ._~- or a single {name} at the start of the segment, as in {name} or {name}.png");
    }
    return new Segment(text, false, "");
  }

  private static void checkName(String name, ContractFindings findings) {
    if (!NAME.matcher(name).matches()) {
      findings.add(
          "invalid parameter name '" + name + "'",
          "Use the name of a message component, as in {id} or {?page,size}");
    }
  }

  static void checkDuplicates(List<String> parameters, ContractFindings findings) {
    Set<String> seen = new HashSet<>();
    for (String parameter : parameters) {
      if (!seen.add(parameter)) {
        findings.add("duplicate parameter '" + parameter + "'", "Use each parameter only once");
      }
    }
  }
}
