package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.RequestMatch;
import io.actormesh.runtime.ingress.proxy.MatchConditions.Condition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request with the precedence of the Kubernetes Gateway API: by host, by path,
 * and then by method, headers and query. The time depends on the size of the request, and not on
 * the number of routes. Immutable.
 *
 * @param <T> the type of the routes
 */
final class RouteIndex<T> {

  private static final Pattern GRPC_PATH = Pattern.compile("(/\\w[\\w.]{0,255})/\\w{1,128}");

  private static final Comparator<RequestMatch> PRECEDENCE =
      Comparator.<RequestMatch, Boolean>comparing(match -> match.method().isEmpty())
          .thenComparingInt(match -> -match.headers().size())
          .thenComparingInt(match -> -match.query().size());

  private final Map<String, PathIndex> byHost = new HashMap<>();
  private final int longestHost;

  /** The routes by descending precedence. */
  private final List<T> ranked;

  /** Indexes routes. Among routes of equal precedence, the first one wins. */
  RouteIndex(
      List<T> routes,
      Function<T, String> host,
      Function<T, RequestMatch> match,
      Predicate<T> answersPreflight) {
    ranked = routes.stream().sorted(Comparator.comparing(match, PRECEDENCE)).toList();
    for (int rank = 0; rank < ranked.size(); rank++) {
      T route = ranked.get(rank);
      Node root =
          byHost
              .computeIfAbsent(host.apply(route), absent -> new PathIndex())
              .root(match.apply(route));
      for (List<Condition> all :
          MatchConditions.alternatives(match.apply(route), answersPreflight.test(route))) {
        root.add(all, rank);
      }
    }
    longestHost = byHost.keySet().stream().mapToInt(String::length).max().orElse(0);
  }

  /** Returns whether any route has a host. */
  boolean dependsOnHost() {
    return longestHost > 0;
  }

  /**
   * Returns the best route, or null.
   *
   * @param conditions returns the conditions that the request meets; called only for a host and
   *     path that has a route with conditions
   */
  @Nullable T find(String host, String path, boolean grpc, Supplier<List<Condition>> conditions) {
    T found = null;
    String name = host.toLowerCase(Locale.ROOT);
    name = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    if (!name.isEmpty()) {
      found = ofHost(name, path, grpc, conditions);
    }
    int dot = name.indexOf('.', Math.max(1, name.length() - longestHost));
    for (; found == null && dot >= 0; dot = name.indexOf('.', dot + 1)) {
      found = ofHost('*' + name.substring(dot), path, grpc, conditions);
    }
    return found == null ? ofHost("", path, grpc, conditions) : found;
  }

  private @Nullable T ofHost(
      String host, String path, boolean grpc, Supplier<List<Condition>> conditions) {
    PathIndex paths = byHost.get(host);
    if (paths == null) {
      return null;
    }
    return grpc ? paths.findGrpc(path, conditions) : paths.find(path, conditions);
  }

  /** The routes of one host. */
  private final class PathIndex {
    private final Map<String, Node> exact = new HashMap<>();
    private final Map<String, Node> prefixes = new HashMap<>();
    private final Map<String, Node> services = new HashMap<>();
    private int longestPrefix;

    Node root(RequestMatch match) {
      Map<String, Node> routes =
          switch (match.kind()) {
            case EXACT -> exact;
            case PREFIX -> prefixes;
            case GRPC -> services;
          };
      longestPrefix = Math.max(longestPrefix, match.path().length());
      return routes.computeIfAbsent(match.path(), absent -> new Node());
    }

    @Nullable T find(String path, Supplier<List<Condition>> conditions) {
      if (!path.startsWith("/")) {
        return null;
      }
      T found = first(exact.get(path), conditions);
      int end =
          path.length() <= longestPrefix ? path.length() : path.lastIndexOf('/', longestPrefix);
      for (; found == null && end >= 0; end = path.lastIndexOf('/', end - 1)) {
        found = first(prefixes.get(path.substring(0, end)), conditions);
      }
      return found;
    }

    @Nullable T findGrpc(String path, Supplier<List<Condition>> conditions) {
      Matcher parts = GRPC_PATH.matcher(path);
      if (services.isEmpty() || !parts.matches()) {
        return null;
      }
      String service = parts.group(1);
      T found = first(services.get(service), conditions);
      for (int dot = service.lastIndexOf('.');
          found == null && dot >= 0;
          dot = service.lastIndexOf('.', dot - 1)) {
        found = first(services.get(service.substring(0, dot + 1) + '*'), conditions);
      }
      return found == null ? first(services.get("/*"), conditions) : found;
    }

    private @Nullable T first(@Nullable Node root, Supplier<List<Condition>> conditions) {
      if (root == null) {
        return null;
      }
      int rank = root.children.isEmpty() ? root.rank : root.bestRank(conditions.get());
      return rank < ranked.size() ? ranked.get(rank) : null;
    }
  }

  /**
   * A node of a trie of conditions. A search follows only the conditions that the request meets.
   */
  private static final class Node {
    final Map<Condition, Node> children = new HashMap<>();

    /** The rank of the best route whose conditions end at this node. */
    int rank = Integer.MAX_VALUE;

    void add(List<Condition> conditions, int routeRank) {
      Node node = this;
      for (Condition condition : conditions) {
        node = node.children.computeIfAbsent(condition, absent -> new Node());
      }
      node.rank = Math.min(node.rank, routeRank);
    }

    int bestRank(List<Condition> met) {
      int best = rank;
      for (Condition condition : met) {
        Node child = children.get(condition);
        if (child != null) {
          best = Math.min(best, child.bestRank(met));
        }
      }
      return best;
    }
  }
}
