package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.auth.GlobIndex;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import io.actormesh.runtime.ingress.route.PathText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Matches requests to plain handlers. Immutable. */
public final class HandlerTable {

  /** A handler with the values of its path parameters. */
  public record Match(PlainHandler handler, Map<String, String> parameters) {}

  /**
   * The handlers by descending specificity. A HEAD handler precedes an equally specific GET
   * handler.
   */
  private final List<PlainHandler> handlers;

  /** The positions of the handlers by the paths that they may match. */
  private final GlobIndex<Integer> positions = new GlobIndex<>();

  public HandlerTable(List<PlainHandler> declared) {
    this.handlers =
        declared.stream()
            .sorted(
                Comparator.comparing(PlainHandler::route)
                    .thenComparing(handler -> !handler.route().method().equals("HEAD")))
            .toList();
    for (int position = 0; position < handlers.size(); position++) {
      HandlerRoute route = handlers.get(position).route();
      String shape = route.template().segments().isEmpty() ? "" : route.template().shape();
      positions.add(shape, position);
      positions.add(shape + (route.rest() == null ? "/" : "/*"), position);
    }
  }

  public List<String> labels() {
    return handlers.stream().map(handler -> handler.route().label()).toList();
  }

  /** Returns the most specific match, or null. A handler for GET also serves HEAD. */
  public @Nullable Match find(String method, String path) {
    List<String> segments = segments(path);
    for (PlainHandler handler : candidates(segments)) {
      String own = handler.route().method();
      if (own.equals(method) || (own.equals("GET") && method.equals("HEAD"))) {
        Map<String, String> parameters = handler.route().match(segments);
        if (parameters != null) {
          return new Match(handler, parameters);
        }
      }
    }
    return null;
  }

  /** Returns the methods for which a handler matches the path. */
  public Set<String> methods(String path) {
    List<String> segments = segments(path);
    Set<String> methods = new LinkedHashSet<>();
    for (PlainHandler handler : candidates(segments)) {
      if (handler.route().match(segments) != null) {
        methods.add(handler.route().method());
      }
    }
    if (methods.contains("GET")) {
      methods.add("HEAD");
    }
    return methods;
  }

  /** Returns the handlers that may match a path, in the order of {@link #handlers}. */
  private List<PlainHandler> candidates(List<String> segments) {
    if (handlers.isEmpty()) {
      return handlers;
    }
    StringBuilder path = new StringBuilder();
    // A decoded slash does not end its segment, and no literal contains the replacement.
    segments.forEach(segment -> path.append('/').append(segment.replace('/', '%')));
    List<Integer> found = new ArrayList<>(2);
    positions.find(path.toString(), found);
    found.sort(null);
    List<PlainHandler> candidates = new ArrayList<>(found.size());
    found.forEach(position -> candidates.add(handlers.get(position)));
    return candidates;
  }

  private List<String> segments(String path) {
    return handlers.isEmpty() ? List.of() : PathText.segments(path);
  }
}
