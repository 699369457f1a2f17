package io.actormesh.runtime.ingress;

import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.ingress.route.RouteTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node of the routing tree, which represents one path segment. It is modified only while the
 * route table is being built.
 */
final class RouteNode {

  private final Map<String, RouteNode> literals = new HashMap<>();

  /** The nodes of parameters by their suffix, with the longest suffix first. */
  private final Map<String, RouteNode> parameters =
      new TreeMap<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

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
    parameters.forEach(
        (suffix, parameter) -> {
          String value =
              segment.endsWith(suffix)
                  ? segment.substring(0, segment.length() - suffix.length())
                  : "";
          // Without its suffix, a segment such as "...png" would pass a parent directory.
          if (!value.isEmpty() && !value.equals(".") && !value.equals("..")) {
            values.add(value);
            parameter.match(segments, position + 1, values, matches);
            values.remove(values.size() - 1);
          }
        });
  }
}
