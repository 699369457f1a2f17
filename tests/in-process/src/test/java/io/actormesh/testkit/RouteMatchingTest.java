package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.ConfigurationException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the conditions and the precedence of routes, which follow the Kubernetes Gateway API. */
@Tag("full")
class RouteMatchingTest {

  private static RouteFixture gateway;

  @BeforeAll
  static void start() throws IOException {
    gateway = new RouteFixture("");
  }

  @AfterAll
  static void stop() {
    gateway.close();
  }

  /**
   * Checks lines that have a request, its headers and the expected destination, separated by bars.
   */
  private static void expect(String table) {
    for (String line : table.lines().toList()) {
      String[] cells = line.strip().split("\\s*\\|\\s*", -1);
      assertThat(gateway.destination(cells[0], Arrays.copyOfRange(cells, 1, cells.length - 1)))
          .as(line)
          .isEqualTo(cells[cells.length - 1]);
    }
  }

  @Test
  void exactPathMatchesNothingElse() {
    gateway.use("{ path = /menu, service = a }, { path = /bill/, service = b }");
    expect(
        """
        GET h /menu | a
        GET h /menu?day=1 | a
        GET h /bill/ | b
        GET h /menu/ | 404
        GET h /menu/soup | 404
        GET h /Menu | 404
        GET h /bill | 404
        GET h / | 404
        """);
  }

  @Test
  void exactPathPrecedesTheLongestPrefixOfWholeSegments() {
    gateway.use(
        """
        { prefix = /, service = a }
        { prefix = /menu/, service = b }
        { prefix = /menu/wine, service = a }
        { path = /menu/wine, service = c }
        """);
    expect(
        """
        GET h /menu/wine | c
        GET h /menu/wine/red | a
        GET h /menu/wines | b
        GET h /menu | b
        GET h /menus | a
        GET h /x/menu | a
        """);
  }

  @Test
  void allHeadersMustMatchAndMoreHeadersWin() {
    gateway.use(
        """
        { prefix = /, headers { Tier = gold }, service = a }
        { prefix = /, headers { tier = gold, region = eu }, service = b }
        { matches = [{ prefix = /, headers.region = us }, { prefix = /, headers.content-type = text/csv }], service = c }
        """);
    expect(
        """
        GET h / | TIER: gold | a
        GET h / | tier: gold | region: eu | b
        GET h / | tier: gold | region: us | a
        GET h / | region: us | c
        GET h / | Content-Type: text/csv | c
        GET h / | tier: Gold | 404
        GET h / | region: eu | 404
        """);
  }

  @Test
  void queryMatchesTheFirstDecodedValue() {
    gateway.use(
        """
        { prefix = /, query { dish = "fish soup" }, service = a }
        { prefix = /, query { dish = "fish soup", size = 2 }, service = b }
        { prefix = /, headers.tier = gold, service = c }
        """);
    expect(
        """
        GET h /?dish=fish%20soup | a
        GET h /?x&dish=fish+soup&dish=pie | a
        GET h /?size=2&dish=fish+soup | b
        GET h /?size=2&dish=fish+soup | tier: gold | c
        GET h /?dish=pie&dish=fish+soup | 404
        GET h /?Dish=fish+soup | 404
        """);
  }

  @Test
  void methodRanksBetweenPathAndHeaders() {
    gateway.use(
        """
        { prefix = /, headers.tier = gold, service = c }
        { prefix = /, method = POST, service = a }
        { prefix = /, method = GET, service = b }
        { prefix = /menu, service = c }
        """);
    expect(
        """
        POST h / | a
        GET h / | b
        POST h / | tier: gold | a
        PUT h / | tier: gold | c
        POST h /menu | c
        HEAD h / | 404
        """);
  }

  @Test
  void mostSpecificHostWins() {
    gateway.use(
        """
        { host = "*.shop.test", prefix = /, service = a }
        { host = "*.eu.shop.test", prefix = /, service = b }
        { hosts = [api.shop.test, cafe.test], prefix = /v2, service = c }
        { host = cafe.test, prefix = /, respond = 410 }
        { prefix = /v2/all, service = b }
        """);
    expect(
        """
        GET www.shop.test / | a
        GET a.b.shop.test:8080 / | a
        GET de.eu.shop.test / | b
        GET API.shop.test. /v2/all | c
        GET api.shop.test /v1 | a
        GET cafe.test /v2 | c
        GET cafe.test /v1 | 410
        GET shop.test / | 404
        GET workshop.test / | 404
        GET shop.test /v2/all | b
        """);
  }

  @Test
  void backendsShareRequestsByWeight() {
    gateway.use(
        "{ prefix = /, backends = [{ service = a, weight = 4 }, { service = b }, { service = c, weight = 0 }] }");

    Map<String, Long> counts =
        Stream.generate(() -> gateway.destination("GET h /"))
            .limit(200)
            .collect(Collectors.groupingBy(name -> name, Collectors.counting()));

    assertThat(counts).containsOnlyKeys("a", "b");
    assertThat(counts.get("a")).isGreaterThan(115);
  }

  @Test
  void routeCanBeLimitedToAddresses() {
    gateway.use(
        "{ host = in, prefix = /, clients = [127.0.0.0/8], service = a }, { host = out, prefix = /, clients = [10.0.0.0/8], service = b }");
    expect(
        """
        GET in / | a
        GET out / | 403
        GET out / | X-Forwarded-For: 10.0.0.1 | 403
        """);
  }

  @Test
  void explanationNamesTheRouteWithoutSendingARequest() throws Exception {
    gateway.use(
        """
        { prefix = /, service = a }
        { name = cart, host = shop.test, prefix = /cart, method = POST, headers.tier = gold, strip-prefix = on, service = b }
        { grpc-service = shop.Cart, service = a }
        { grpc-service = shop.Cart, grpc-method = Add, service = b }
        { grpc-service = shop.Cart, headers.tier = gold, service = c }
        { host = "*.shop.test", grpc-service = "*", backends = [{ service = a }, { service = c, weight = 3 }] }
        """);
    String grpc = "&method=POST&header:content-type=application/grpc";

    assertThat(explain("url=http://shop.test/cart/7&method=post&header:Tier=gold"))
        .contains("\"cart\"", "actormesh.ingress.proxy[1].prefix", "forward to b as /7");
    assertThat(explain("url=/cart/7")).contains("forward to a as /cart/7");
    assertThat(explain("url=/shop.Cart/Add&header:tier=gold" + grpc)).contains("forward to b");
    assertThat(explain("url=/shop.Cart/List&header:tier=gold" + grpc)).contains("forward to c");
    assertThat(explain("url=/shop.Cart/List" + grpc)).contains("forward to a");
    assertThat(explain("url=/shop.Cart/Add&header:host=eu.shop.test" + grpc))
        .contains("(weight 1); forward to c");
    assertThat(explain("url=/shop.Carts/Add" + grpc)).contains("respond with 404");
    assertThat(explain("url=ftp://shop.test/")).contains("expected: a path");
  }

  private static String explain(String query) throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:" + gateway.node.adminPort() + "/mesh/v1/routes/explain?" + query);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ prefix = /, path = /, service = a } | exactly one of prefix, path and grpc-service",
        "{ prefix = /, method = get, service = a } | uppercase HTTP method",
        "{ prefix = /, methd = GET, service = a } | method",
        "{ prefix = /, headers.host = x, service = a } | other than Host",
        "{ hosts = [], prefix = /, service = a } | the list is empty",
        "{ method = GET, matches = [{ prefix = / }], service = a } | also has matches",
        "{ prefix = /, service = a, respond = 404 } | also has service",
        "{ prefix = /, redirect.status = 301 } | same URL",
        "{ prefix = /, redirect { port = 1, status = 200 } } | 308",
        "{ prefix = /, respond = 404, rewrite.path = /x } | no effect",
        "{ path = /x, rewrite.prefix = /y, service = a } | does not match by prefix",
        "{ prefix = /, rewrite.port = 80, service = a } | rewrite.port",
        "{ prefix = /, request-headers.set.Content-Length = 1, service = a } | frame a message",
        "{ prefix = /, response-headers.add.a = \"x\\r\\nb: y\", service = a } | printable ASCII",
        "{ prefix = /, backends = [{ service = a, weight = 0 }] } | weight above 0",
        "{ prefix = /, backends = [{ service = d }] } | is not declared",
        "{ grpc-service = a.B, method = POST, service = a } | cannot be combined",
        "{ prefix = /x, service = a }, { prefix = /x/, respond = 404 } | duplicates"
      })
  void invalidRouteIsRejectedWithItsReason(String routes, String reason) {
    assertThatThrownBy(() -> gateway.use(routes))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "/v1/items:batch | /v1/items%3abatch | /v1/items",
        "/@scope | /@scope | /scope",
        "/caf%C3%A9 | /caf%c3%a9 | /cafe",
        "/caf\u00e9 | /caf%C3%A9 | /caf%E9",
        "/caf%e9 | /caf%E9 | /caf%E8",
        "/a!$&'()*+,;=b | /a!$&'()*+,;=b | /a",
        "/%41%20%25%2A | /A%20%25* | /A%20%25x",
        "/a%2fb | /a%2Fb | /a/b",
        "/a//b | /a//b | /a/b"
      })
  void everyUrlPathMatchesInAnyEquivalentEncoding(String path, String same, String other) {
    gateway.use(
        "{ path = \"%1$s\", service = a }, { prefix = \"%1$s\", service = b, strip-prefix = on }, { prefix = /, service = c }"
            .formatted(path));

    assertThat(gateway.destination("GET h " + same)).isEqualTo("a");
    assertThat(gateway.send("GET h " + same + "/rest")).contains("\r\n\r\n/rest\n");
    assertThat(gateway.destination("GET h " + other)).isEqualTo("c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/caf%C3%A9", "/caf\u00e9"})
  void accessRuleCoversAnEncodedPath(String path) {
    gateway.use(
        "{ prefix = \"/caf%C3%A9\", service = a }",
        "actormesh.ingress.access.rules = [{ deny = [anyone], routes = [\""
            + path
            + "/admin/*\"] }]");

    assertThat(gateway.destination("GET h /caf%C3%A9/admin/users")).isEqualTo("403");
    assertThat(gateway.destination("GET h /caf%C3%A9/menu")).isEqualTo("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a", "//a", "/a/*", "/a*", "/{id}", "/a b", "/a?b", "/a%2", "/a/../b", "/%2E"})
  void wildcardOrInvalidPathIsRejected(String path) {
    assertThatThrownBy(
            gateway.builder(
                    "actormesh.ingress.proxy = [{ prefix = \"" + path + "\", service = a }]")
                ::validate)
        .hasMessageContaining("a URL path");
  }
}
