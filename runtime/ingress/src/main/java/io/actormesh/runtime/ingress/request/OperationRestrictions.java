package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.codec.json.BoundComponents;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.InputLimits;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteRestrictions;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.LogThrottle;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * The route options of an operation that also apply when a plain handler or a Pekko HTTP route
 * calls the operation. This class is thread-safe.
 *
 * <p>A call is allowed if at least one of the operation's routes would allow it. This gives the
 * client no additional access, because an access rule that restricts any of those routes also
 * denies the call.
 *
 * @param <C> the service's protocol
 */
public final class OperationRestrictions<C> {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(OperationRestrictions.class);

  /** A route that returns the whole reply, and the components that it binds. */
  private record OpenRoute<C>(Route<C> route, BoundComponents<C> bound) {

    boolean admits(C message, HttpRequest request) {
      Map<String, List<String>> received = new HashMap<>();
      route.request().readHeaders(request, route.operation().message(), received);
      return bound.match(message, received);
    }
  }

  private final Route<C> first;
  private final Operation<C> operation;
  private final InputLimits limits;
  private final List<OpenRoute<C>> openRoutes;
  private final boolean bindsComponents;
  private final Ticker ticker;
  private final LogThrottle errorLog;

  private OperationRestrictions(ExposedService<C> service, List<Route<C>> routes, Ticker ticker) {
    this.first = routes.get(0);
    this.operation = first.operation();
    this.limits = service.inputLimits(operation);
    this.openRoutes =
        routes.stream()
            .filter(route -> !RouteRestrictions.hidesReplyData(operation, route.response()))
            .map(route -> new OpenRoute<>(route, new BoundComponents<>(operation, bound(route))))
            .toList();
    this.bindsComponents = openRoutes.stream().noneMatch(open -> bound(open.route()).isEmpty());
    this.ticker = ticker;
    this.errorLog = LogThrottle.oncePerMinute(ticker.nowNanos());
  }

  /** Returns the restrictions by service and operation. Unrestricted operations have no entry. */
  static Map<String, Map<String, OperationRestrictions<?>>> of(
      Collection<? extends ExposedService<?>> services, Ticker ticker) {
    Map<String, Map<String, OperationRestrictions<?>>> all = new HashMap<>();
    for (ExposedService<?> service : services) {
      Map<String, OperationRestrictions<?>> operations = ofService(service, ticker);
      if (!operations.isEmpty()) {
        all.put(service.contract().name(), operations);
      }
    }
    return all;
  }

  private static <C> Map<String, OperationRestrictions<?>> ofService(
      ExposedService<C> service, Ticker ticker) {
    Map<String, OperationRestrictions<?>> operations = new HashMap<>();
    for (List<Route<C>> routes :
        service.routes().stream().collect(Collectors.groupingBy(Route::operation)).values()) {
      var restrictions = new OperationRestrictions<>(service, routes, ticker);
      if (restrictions.restrictsCalls()) {
        operations.put(restrictions.operation.name(), restrictions);
      }
    }
    return operations;
  }

  /** Omits the offset of a range, which the ingress computes instead of copying a header. */
  private static List<String> bound(Route<?> route) {
    return route.request().headers().stream()
        .map(HeaderParameter::component)
        .filter(component -> !component.equals(route.ranges().offset().orElse(null)))
        .toList();
  }

  private boolean restrictsCalls() {
    return openRoutes.isEmpty()
        || bindsComponents
        || limits.maxBytes().isPresent()
        || !limits.mediaTypes().isEmpty();
  }

  /** Returns the {@code maxBody} of an operation that takes a stream, or empty. */
  public OptionalLong maxStreamBytes() {
    return operation.streamsArgument() ? limits.maxBytes() : OptionalLong.empty();
  }

  /**
   * Checks a call that is bound to a request, except for its stream.
   *
   * @throws InvalidRequestException if the call would bypass an option of the routes
   */
  public void check(Object message, HttpRequest request) {
    if (openRoutes.isEmpty()) {
      throw hiddenReply(request);
    }
    C typed = operation.messageType().cast(message);
    if (bindsComponents && openRoutes.stream().noneMatch(open -> open.admits(typed, request))) {
      Route<C> route = openRoutes.get(0).route();
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.BAD_REQUEST,
                  "The route "
                      + route.label()
                      + " binds "
                      + String.join(" and ", RouteRestrictions.bindings(route))
                      + ", but the request's value is missing, invalid or different from the message's.")
              .withFix("Pass the request's value, or make the call with asService()."));
    }
    limits.check(operation, typed);
  }

  /** Logs the names of the hidden components, which the client must not see. */
  private InvalidRequestException hiddenReply(HttpRequest request) {
    String fix =
        "Forward the request to the route, or make the call with asService() and omit that data"
            + " from the response.";
    if (errorLog.isDue(ticker.nowNanos())) {
      LOG.error(
          "Denied a call of {}/{} for the request {} {}, because the route {} omits {} of the"
              + " reply. {}",
          first.contract().name(),
          operation.name(),
          request.method().name(),
          request.getUri().getPathString(),
          first.label(),
          String.join(", ", RouteRestrictions.hiddenReplyParts(operation, first.response())),
          fix);
    }
    return new InvalidRequestException(
        ProblemDetails.of(
                FailureCode.FORBIDDEN,
                "The operation's routes omit reply data, which a call that is bound to a request must"
                    + " not receive.")
            .withFix(fix));
  }
}
