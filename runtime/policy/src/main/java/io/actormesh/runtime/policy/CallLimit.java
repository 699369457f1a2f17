package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.throttle.Rate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A limit on matching calls, enforced separately on each calling node or each serving node.
 *
 * @param name the name of the limit, unique within its service
 * @param at the side that enforces the limit; the other side does not count the calls
 * @param when the conditions that a call must match
 * @param routes the ingress routes, such as {@code GET /orders/{id}}, whose operations are limited
 *     on every entrance of the ingress; an empty set matches all calls
 * @param key the key that groups calls, with the limit applying to each group separately; if empty,
 *     all calls share the limit
 * @param most the maximum rate or concurrency
 * @param shadow whether the limit is in shadow mode, in which excess calls are counted but not
 *     rejected
 */
public record CallLimit(
    String name,
    At at,
    CallMatch when,
    Set<String> routes,
    Optional<Key> key,
    Most most,
    boolean shadow) {

  public CallLimit {
    routes = Set.copyOf(routes);
  }

  /** The side that enforces a limit. */
  public enum At {
    /** The calling node enforces the limit before it sends a call. */
    CALLER,
    /** The serving node enforces the limit on the calls from all nodes. */
    SERVICE
  }

  /** Returns the name of this limit in error messages and metrics. */
  public String path() {
    return CallLimits.KEY + "." + name;
  }

  /** Returns whether this limit applies to the given call. */
  public boolean matches(RoutedCall call, @Nullable String route, List<String> operationRoutes) {
    return CallMatches.matchesRoute(route, operationRoutes, routes) && when.matches(call);
  }

  /** Returns the call attributes that this limit reads. */
  Stream<CallAttribute> attributes() {
    return Stream.concat(key.flatMap(Key::attribute).stream(), when.values().keySet().stream());
  }

  /** The maximum that a limit allows: a rate or a number of concurrent calls. */
  public sealed interface Most {

    /** A maximum number of calls per second. */
    record Calls(Rate rate) implements Most {}

    /** A maximum number of calls in flight. */
    record InFlight(int calls) implements Most {}
  }

  /**
   * The key that groups calls. The limit applies to each group separately.
   *
   * @param attribute the call attribute to group by; if empty, calls are grouped by client. A
   *     client is identified by the first available of its authenticated identity, its address at
   *     the ingress and the calling service
   */
  public record Key(Optional<CallAttribute> attribute) {

    static final String CLIENT = "client";

    /**
     * Returns a hash of the call's key value. All calls without a value have the same hash.
     *
     * @param client the hash of the call's client
     */
    public int of(RoutedCall call, int client) {
      return attribute.isEmpty() ? client : Long.hashCode(attribute.get().hash(call));
    }

    @Override
    public String toString() {
      return attribute.map(CallAttribute::toString).orElse(CLIENT);
    }
  }
}
