package io.actormesh.runtime.auth;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules that can apply to one declared route, resolved at startup. Immutable. */
final class RouteRules {

  final GuardedRoute route;

  /** The patterns that match every request to the route. */
  final List<PatternRules> fixed;

  /** The patterns that match only some values of the path parameters, or only HEAD requests. */
  final List<PatternRules> conditional = new ArrayList<>();

  private final List<PathParameter> parameters;
  private final String[] segments;
  private final GlobIndex<PatternRules> byPath = new GlobIndex<>();
  private final MatchedRules.Coverage coverage;
  private final boolean grantsByValue;
  private final MatchedRules forAnyRequest;

  /**
   * Selects the patterns of a route.
   *
   * @param parameters the conversions of the path parameters, or an empty list if all are strings
   */
  RouteRules(
      GuardedRoute route,
      List<PathParameter> parameters,
      Collection<PatternRules> all,
      MatchedRules.Coverage coverage) {
    this.route = route;
    this.parameters = parameters;
    this.segments = route.template().split("/", -1);
    this.coverage = coverage;
    List<PatternRules> always = new ArrayList<>();
    for (PatternRules rules : all) {
      if (rules.pattern.matchesDeclaration(route)) {
        always.add(rules);
      } else if (rules.pattern.dependsOnRequest(route)) {
        String glob = canonicalGlob(rules.pattern.path());
        if (glob != null) {
          conditional.add(rules);
          byPath.add(glob, rules);
        }
      }
    }
    this.fixed = List.copyOf(always);
    this.forAnyRequest = new MatchedRules(fixed, rules -> true, coverage);
    this.grantsByValue = conditional.stream().anyMatch(rules -> !rules.allowed.isEmpty());
  }

  /** Returns whether an allow rule can admit a caller for some values of the parameters only. */
  boolean grantsByValue() {
    return grantsByValue;
  }

  /** Returns whether rules can be compared with the values of all parameters. */
  boolean isComparable() {
    return parameters.stream().allMatch(PathParameter::isComparable);
  }

  /** Returns the rules that apply regardless of the values of the parameters. */
  MatchedRules forAnyRequest() {
    return forAnyRequest;
  }

  /** Returns the rules for a request whose parameters have the given, decoded spellings. */
  MatchedRules forRequest(String method, List<String> values) {
    List<String> canonical = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      canonical.add(canonical(i, values.get(i)));
    }
    return forValues(method, canonical);
  }

  /** Returns the rules for the request to this route that would make the same call. */
  MatchedRules forCall(GuardedCall call) {
    List<String> values = new ArrayList<>(parameters.size());
    for (PathParameter parameter : parameters) {
      values.add(parameter.valueOf(call));
    }
    return forValues(call.head() && route.equals(call.route()) ? "HEAD" : route.method(), values);
  }

  private MatchedRules forValues(String method, List<String> values) {
    StringBuilder path = new StringBuilder();
    int next = 0;
    for (int i = 1; i < segments.length; i++) {
      path.append('/');
      if (isParameter(i)) {
        path.append(values.get(next++).replace("/", "%2F")).append(suffix(i));
      } else {
        path.append(segments[i]);
      }
    }
    List<PatternRules> matching = new ArrayList<>();
    byPath.find(path.toString(), matching);
    matching.removeIf(rules -> !rules.pattern.matchesMethod(method));
    if (matching.isEmpty()) {
      return forAnyRequest;
    }
    matching.addAll(fixed);
    return new MatchedRules(matching, rules -> true, coverage);
  }

  /**
   * Replaces each parameter value in a glob with its canonical text. A wildcard can span segments,
   * so only the segments before the first wildcard and after the last one are converted.
   *
   * @return null if a value is invalid for its parameter, such as a misspelled enum constant
   */
  private @Nullable String canonicalGlob(String glob) {
    if (parameters.isEmpty()) {
      return glob;
    }
    String[] parts = glob.split("/", -1);
    int count = Math.min(parts.length, segments.length);
    int left = 0;
    for (; left < count && !parts[left].contains("*"); left++) {
      String converted = canonicalSegment(parts[left], left);
      if (converted == null) {
        return null;
      }
      parts[left] = converted;
    }
    for (int i = 1; i <= count - left && !parts[parts.length - i].contains("*"); i++) {
      String converted = canonicalSegment(parts[parts.length - i], segments.length - i);
      if (converted == null) {
        return null;
      }
      parts[parts.length - i] = converted;
    }
    return String.join("/", parts);
  }

  private @Nullable String canonicalSegment(String text, int segment) {
    if (!isParameter(segment) || text.contains("{") || !text.endsWith(suffix(segment))) {
      return text;
    }
    int parameter = 0;
    for (int i = 0; i < segment; i++) {
      parameter += isParameter(i) ? 1 : 0;
    }
    String value = text.substring(0, text.length() - suffix(segment).length());
    PathParameter type = parameters.get(parameter);
    String converted = type.isComparable() ? type.canonical(value.replace("%2F", "/")) : value;
    return converted == null ? null : converted.replace("/", "%2F") + suffix(segment);
  }

  private String canonical(int parameter, String text) {
    String converted = parameters.isEmpty() ? null : parameters.get(parameter).canonical(text);
    return converted == null ? text : converted;
  }

  private boolean isParameter(int segment) {
    return segments[segment].startsWith("{");
  }

  private String suffix(int segment) {
    return segments[segment].substring(segments[segment].indexOf('}') + 1);
  }
}
