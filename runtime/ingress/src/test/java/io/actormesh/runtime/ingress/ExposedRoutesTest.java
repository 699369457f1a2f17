package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.test.Allocations;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExposedRoutesTest {

  private final ExposedRoutes table =
      new ExposedRoutes(
          List.of(
              ExposedService.of(
                  Shop.CONTRACT,
                  http ->
                      http.withDefaultRoutes()
                          .get("/", Shop.FindOrders.class)
                          .get("/orders/{id}", Shop.GetOrder.class)
                          .post("/orders/latest", Shop.Greet.class)
                          .get("/{customer}/orders", Shop.FindOrders.class)
                          .get("/orders/{id}/x", Shop.GetOrder.class))));

  /**
   * Matches requests to routes. Each row contains the request method, the request path, the
   * expected route and the expected path parameter values.
   */
  @ParameterizedTest
  @CsvSource({
    "POST, /shop/greet,     POST /shop/greet,       ''",
    "GET,  /,               GET /,                  ''",
    "GET,  /orders/7,       GET /orders/{id},       7",
    "HEAD, /orders/7,       GET /orders/{id},       7",
    "POST, /orders/latest,  POST /orders/latest,    ''",
    "GET,  /orders/latest,  GET /orders/{id},       latest",
    "GET,  /orders/orders,  GET /orders/{id},       orders",
    "GET,  /ann/orders,     GET /{customer}/orders, ann",
    "GET,  /a%2Fb/orders,   GET /{customer}/orders, a/b",
    "GET,  /orders/7/x,     GET /orders/{id}/x,     7",
  })
  void selectsMostSpecificRouteForMethod(String method, String path, String route, String values) {
    RouteMatch match = table.find(method(method), path);

    assertThat(match.route().label()).isEqualTo(route);
    assertThat(String.join(",", match.values())).isEqualTo(values);
  }

  @ParameterizedTest
  @CsvSource({
    "/orders/latest, 'GET, HEAD, POST, OPTIONS'",
    "/orders/7,      'GET, HEAD, OPTIONS'",
    "/shop/greet,    'POST, OPTIONS'",
  })
  void reportsAllowedMethodsOfPath(String path, String allow) {
    assertThat(String.join(", ", table.methods(path)) + ", OPTIONS").isEqualTo(allow);
    assertThatThrownBy(() -> table.find(HttpMethods.TRACE, path))
        .isInstanceOfSatisfying(
            InvalidRequestException.class, e -> assertThat(e.problem().allow()).isEqualTo(allow));
  }

  @Test
  void unknownPathHasNoAllowedMethods() {
    assertThat(table.methods("/orders")).isEmpty();
    assertThat(table.methods("/orders/7/y")).isEmpty();
  }

  private static HttpMethod method(String name) {
    return HttpMethods.lookup(name).orElseThrow();
  }

  private static ExposedRoutes withSuffixes(int count) {
    return new ExposedRoutes(
        List.of(
            ExposedService.of(
                Shop.CONTRACT,
                http -> {
                  http.get("/o/{id}", Shop.GetOrder.class)
                      .get("/o/{id}.x.v1000", Shop.GetOrder.class);
                  IntStream.range(1000, 1000 + count)
                      .forEach(i -> http.get("/o/{id}.v" + i, Shop.GetOrder.class));
                })));
  }

  @Test
  void longestSuffixWins() {
    ExposedRoutes routes = withSuffixes(2);
    assertThat(
            Stream.of("7.x.v1000", "7.x.v1001", "7.v1002", ".v1000", "...v1000")
                .map(segment -> routes.find(HttpMethods.GET, "/o/" + segment).values().get(0)))
        .containsExactly("7", "7.x", "7.v1002", ".v1000", "...v1000");
  }

  private static long bytesOfNotFound(ExposedRoutes routes) {
    return Allocations.bytesOf(
        () -> {
          var unused = routes.notFound(HttpMethods.GET, "/shop/x");
        });
  }

  @Test
  void notFoundListsAtMostThirtyRoutes() {
    ExposedRoutes many = withSuffixes(200);
    assertThat(many.notFound(HttpMethods.GET, "/shop/x").detail()).endsWith(".v1027 and 172 more.");
    long few = bytesOfNotFound(withSuffixes(30));
    assertThat(bytesOfNotFound(many)).isLessThan(few + 200);
  }
}
