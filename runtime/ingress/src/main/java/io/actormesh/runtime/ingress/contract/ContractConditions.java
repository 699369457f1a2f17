package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.ingress.request.ConditionalResponses;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.Route;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Passes a response to {@link ConditionalResponses} with the options of a contract's route. */
final class ContractConditions {
  private ContractConditions() {}

  static HttpResponse apply(
      RequestExchange exchange, Route<?> route, HttpResponse response, long offset) {
    return ConditionalResponses.apply(exchange, response, options(route, offset));
  }

  static boolean willDropBody(RequestExchange exchange, Route<?> route, HttpResponse head) {
    return ConditionalResponses.willDropBody(exchange, head, options(route, 0));
  }

  private static ConditionalResponses.Options options(Route<?> route, long offset) {
    return new ConditionalResponses.Options(bindsVersion(route), route.ranges().enabled(), offset);
  }

  private static boolean bindsVersion(Route<?> route) {
    for (HeaderParameter header : route.request().headers()) {
      if (!header.cookie()
          && (header.name().equalsIgnoreCase("If-Match")
              || header.name().equalsIgnoreCase("If-Unmodified-Since"))) {
        return true;
      }
    }
    return false;
  }
}
