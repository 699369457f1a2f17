package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.RouteTemplate.Segment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The method and the path template of a plain handler, such as {@code GET /files/{*path}}.
 *
 * @param template the template, whose segments exclude the rest of the path
 * @param rest the name of the parameter that takes the rest of the path, or null
 */
public record HandlerRoute(String method, RouteTemplate template, @Nullable String rest)
    implements Comparable<HandlerRoute> {

  private static final Pattern REST = Pattern.compile("(.*)/\\{\\*([A-Za-z_$][A-Za-z0-9_$]*)}");

  /** The values that would leave a directory against which a handler resolves them. */
  private static final Pattern ESCAPING = Pattern.compile("^[/\\\\]|(^|[/\\\\])\\.\\.?($|[/\\\\])");

  /** Parses a route and adds any problems to {@code findings}. */
  public static HandlerRoute parse(String text, ContractFindings findings) {
    findings.setLocation(text);
    String[] words = text.strip().split(" +", 2);
    String method = words.length == 2 ? words[0] : "";
    String path = words[words.length - 1];
    if (!GuardedRoute.METHODS.contains(method) || method.equals("CONNECT")) {
      findings.add(
          "the route does not start with a supported method",
          "Write one method in upper case before the path, as in \"GET " + path + "\"");
    }
    Matcher matcher = REST.matcher(path);
    String rest = matcher.matches() ? matcher.group(2) : null;
    String prefix = rest == null ? path : matcher.group(1).isEmpty() ? "/" : matcher.group(1);
    List<Segment> segments = List.of();
    if (prefix.contains("*") || prefix.contains("...}")) {
      findings.add(
          "the path has a wildcard that is not supported",
          "Use {name} for one segment, and {*name} at the end for the rest of the path");
    } else if (prefix.contains("?")) {
      findings.add("the path has a query", "Remove it, and read the query in the handler");
    } else if (prefix.length() > 1 && prefix.endsWith("/")) {
      findings.add("the path ends with '/'", "Remove it, because a route also matches with it");
    } else {
      segments = RouteTemplate.segments(prefix, RouteTemplate.ANY_LITERAL, findings);
    }
    var template = new RouteTemplate(path, segments, List.of());
    List<String> names = new ArrayList<>(template.parameters());
    if (rest != null) {
      names.add(rest);
    }
    RouteTemplate.checkDuplicates(names, findings);
    return new HandlerRoute(method, template, rest);
  }

  /** Returns the name of the route in metrics, logs, spans and rules. */
  public String label() {
    return method + " " + template.text();
  }

  /** Returns a text that is equal for routes that match the same requests. */
  public String shape() {
    return method + " " + template.shape() + (rest == null ? "" : "/*");
  }

  public GuardedRoute guarded() {
    return new GuardedRoute(method, template.text(), "", "");
  }

  /** Returns whether the route matches only one path. */
  public boolean isLiteral() {
    return rest == null && template.parameters().isEmpty();
  }

  /** Returns the parameters of a decoded path, or null if the path does not match. */
  public @Nullable Map<String, String> match(List<String> path) {
    List<Segment> segments = template.segments();
    int size = segments.size();
    boolean trailingSlash = path.size() == size + 1 && path.get(size).isEmpty();
    if (path.size() < size || (rest == null && path.size() > size && !trailingSlash)) {
      return null;
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) {
      Segment segment = segments.get(i);
      String text = path.get(i);
      int end = text.length() - segment.suffix().length();
      if (segment.parameter() && end > 0 && text.endsWith(segment.suffix())) {
        values.put(segment.text(), text.substring(0, end));
      } else if (segment.parameter() || !segment.text().equals(text)) {
        return null;
      }
    }
    if (rest != null) {
      values.put(rest, String.join("/", path.subList(size, path.size())));
    }
    return values;
  }

  /**
   * Rejects the values that are absolute paths or contain dot segments once they are decoded.
   *
   * @throws InvalidRequestException if there is such a value
   */
  public static void requireContained(Map<String, String> values) {
    values.forEach(
        (name, value) -> {
          if (ESCAPING.matcher(value).find()) {
            throw new InvalidRequestException(
                ProblemDetails.of(
                    FailureCode.BAD_REQUEST,
                    "The path parameter '"
                        + name
                        + "' must not start with a slash or contain a '.' or '..' segment. Normalize the path before sending the request."));
          }
        });
  }

  /** Sorts the more specific route first. */
  @Override
  public int compareTo(HandlerRoute other) {
    int order = template.compareSpecificity(other.template);
    return order != 0 ? order : Boolean.compare(rest != null, other.rest != null);
  }
}
