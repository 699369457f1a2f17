package io.actormesh.runtime.ingress;

import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.ingress.route.RouteTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A node of the routing tree, which represents one path segment. It is modified only while the
 * route table is being built.
 */
final class RouteNode {

  private final Map<String, RouteNode> literals = new HashMap<>();

  /** The nodes of parameters by their suffix. */
  private final Map<String, RouteNode> parameters = new HashMap<>();

  /** The lengths of the suffixes, with the longest first. */
  private final Set<Integer> suffixLengths = new TreeSet<>(Comparator.reverseOrder());

  private final List<Route<?>> routes = new ArrayList<>();

  void add(Route<?> route) {
    RouteNode node = this;
    for (RouteTemplate.Segment segment : route.template().segments()) {
      node = node.child(segment);
    }
    node.routes.add(route);
  }

  private RouteNode child(RouteTemplate.Segment segment) {
    if (!segment.parameter()) {
      return literals.computeIfAbsent(segment.text(), text -> new RouteNode());
    }
    suffixLengths.add(segment.suffix().length());
    return parameters.computeIfAbsent(segment.suffix(), suffix -> new RouteNode());
  }

  /**
   * Adds to {@code matches} all routes that match the segments starting at {@code position}.
   * Literal segments are tried before parameters. The recursion depth is bounded by the route
   * templates, not by the request.
   */
  void match(List<String> segments, int position, List<String> values, List<RouteMatch> matches) {
    if (position == segments.size()) {
      routes.forEach(route -> matches.add(new RouteMatch(route, values)));
      return;
    }
    String segment = segments.get(position);
    RouteNode literal = literals.get(segment);
    if (literal != null) {
      literal.match(segments, position + 1, values, matches);
    }
    for (int length : suffixLengths) {
      int end = segment.length() - length;
      RouteNode parameter = end > 0 ? parameters.get(segment.substring(end)) : null;
      if (parameter == null) {
        continue;
      }
      String value = segment.substring(0, end);
      // Without its suffix, a segment such as "...png" would pass a parent directory.
      if (!value.equals(".") && !value.equals("..")) {
        values.add(value);
        parameter.match(segments, position + 1, values, matches);
        values.remove(values.size() - 1);
      }
    }
  }
}
