package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the filters of routes, which follow the Kubernetes Gateway API. */
@Tag("full")
class RouteFiltersTest {

  private static RouteFixture gateway;

  @BeforeAll
  static void start() throws IOException {
    gateway =
        new RouteFixture(
            "actormesh.ingress { trusted-proxies = [127.0.0.1], access.rules = [{ allow = [anyone], routes = [\"*\"] }] }");
  }

  @AfterAll
  static void stop() {
    gateway.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "host = cafe.test | shop.test | 302 http://cafe.test/old/7?q=1",
        "host = cafe.test, status = 301 | shop.test:8080 | 301 http://cafe.test:8080/old/7?q=1",
        "prefix = /new, status = 303 | shop.test | 303 http://shop.test/new/7?q=1",
        "prefix = /, status = 307 | shop.test | 307 http://shop.test/7?q=1",
        "path = /home, status = 308 | shop.test | 308 http://shop.test/home?q=1",
        "port = 8083 | shop.test | 302 http://shop.test:8083/old/7?q=1",
        "port = 80 | shop.test:8080 | 302 http://shop.test/old/7?q=1",
        "scheme = https | shop.test:8080 | 302 https://shop.test/old/7?q=1",
        "scheme = https, port = 443 | shop.test | 302 https://shop.test/old/7?q=1",
        "scheme = https, port = 8443 | [::1] | 302 https://[::1]:8443/old/7?q=1"
      })
  void redirectReplacesPartsOfTheUrl(String redirect, String host, String expected) {
    gateway.use("{ prefix = /old, redirect { " + redirect + " } }");

    assertThat(gateway.send("GET " + host + " /old/7?q=1"))
        .startsWith("HTTP/1.1 " + expected.substring(0, 3))
        .containsIgnoringCase("Location: " + expected.substring(4) + "\r\n");
  }

  @Test
  void redirectKeepsTheSchemeThatATrustedProxyReports() {
    gateway.use("{ prefix = /, backends = [{ redirect.host = cafe.test }] }");

    assertThat(gateway.send("GET shop.test /", "X-Forwarded-Proto: https"))
        .contains("https://cafe.test/\r\n");
  }

  @ParameterizedTest
  @CsvSource({
    "prefix = /static/dist, /assets/x%2Fy?v=1, /static/dist/x%2Fy?v=1",
    "prefix = /static/, /assets, /static",
    "prefix = /static, /assets/, /static/",
    "prefix = /, /assets/x, /x",
    "prefix = \"\", /assets/x, /x",
    "prefix = \"/@a/caf\u00e9%3a\", /assets/x, /@a/caf%C3%A9%3a/x",
    "prefix = /, /assets?v=1, /?v=1",
    "path = /index.html, /assets/x/y?v=1, /index.html?v=1"
  })
  void rewriteReplacesThePathOrItsPrefix(String rewrite, String sent, String received) {
    gateway.use("{ prefix = /assets, rewrite." + rewrite + ", service = a }");

    assertThat(gateway.send("GET h " + sent)).contains("\r\n\r\n" + received + "\n");
    assertThat(gateway.destination("GET h /assets/..;/secret")).isEqualTo("400");
  }

  @Test
  void backendAddsItsFiltersToTheRoutes() {
    gateway.use(
        """
        {
          prefix = /, rewrite.host = inner.test, request-headers.set { site = shop, pool = none }
          backends = [{ service = a, rewrite.prefix = /blue, request-headers.set.pool = blue }]
        }
        """);

    assertThat(gateway.send("GET shop.test /x"))
        .contains(
            "/blue/x\n",
            "\nhost=inner.test\n",
            "x-forwarded-host=shop.test\n",
            "site=shop\n",
            "pool=blue\n");
  }

  @Test
  void requestHeadersAreSetAddedAndRemoved() {
    gateway.use(
        "{ prefix = /, service = a, request-headers { set.Tier = basic, add.via = edge, remove = [DEBUG] } }");

    assertThat(
            gateway.send(
                "GET h /", "tier: gold", "tier: silver", "Via: home", "debug: 1", "other: kept"))
        .contains("tier=basic\n", "via=home,edge\n", "other=kept\n")
        .doesNotContain("debug");
  }

  @Test
  void responseHeadersApplyToRedirectsAndErrorsToo() {
    String filter =
        "response-headers { set.Strict-Transport-Security = \"max-age=1\", add.Set-Cookie = \"c=3\", remove = [traceparent] }";
    gateway.use(
        "{ prefix = /, service = a, %1$s }, { prefix = /old, redirect.path = /, %1$s }"
            .formatted(filter));

    assertThat(gateway.send("GET h /teapot")).contains("a=1", "b=2", "c=3");
    for (String path : List.of("/teapot", "/old", "/%2e%2e/x")) {
      assertThat(gateway.send("GET h " + path))
          .containsIgnoringCase("Strict-Transport-Security: max-age=1")
          .doesNotContain("traceparent");
    }
  }

  @Test
  void bodyLimitAppliesToDeclaredAndChunkedBodies() {
    gateway.use("{ prefix = /, max-body = 4 B, service = a }");
    String chunked = "Transfer-Encoding: chunked";

    assertThat(gateway.sendBody("POST h /count", "1234", "Content-Length: 4")).endsWith("\r\n4");
    assertThat(gateway.sendBody("POST h /count", "12345", "Content-Length: 5"))
        .startsWith("HTTP/1.1 413")
        .contains("ingress.proxy.max-body");
    assertThat(gateway.sendBody("POST h /count", "3\r\n123\r\n2\r\n45\r\n0\r\n\r\n", chunked))
        .startsWith("HTTP/1.1 413");
  }

  @Test
  void streamedUploadEndsAtTheLimit() throws IOException {
    gateway.use("{ prefix = /, max-body = 4 B, service = b }");

    try (Socket socket = gateway.connect()) {
      OutputStream out = socket.getOutputStream();
      out.write(
          "POST /limited/count HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n3\r\n123\r\n"
              .getBytes(UTF_8));
      await()
          .until(
              () ->
                  requireNonNull(gateway.servers.get("b"))
                      .requests
                      .contains("POST /limited/count"));
      out.write("2\r\n45\r\n".getBytes(UTF_8));

      assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
          .isEqualTo("HTTP/1.1 413");
    }
  }

  @Test
  void eachRouteHasItsOwnCors() {
    gateway.use(
        """
        { host = api, prefix = /, method = PUT, service = a, cors { origins = ["https://*.shop.test"], credentials = on, max-age = 1 m } }
        { host = own, prefix = /, service = b, cors.origins = [] }
        { prefix = /, service = c }
        """,
        "actormesh.ingress.cors.origins = [\"https://cafe.test\"]");
    String[] shop = {"Origin: https://eu.shop.test", "Access-Control-Request-Method: PUT"};
    String[] cafe = {"Origin: https://cafe.test", "Access-Control-Request-Method: PUT"};

    assertThat(gateway.send("OPTIONS api /", shop).toLowerCase(Locale.ROOT))
        .contains(
            "204", "allow-origin: https://eu.shop.test", "allow-credentials: true", "max-age: 60");
    assertThat(gateway.send("PUT api /", shop[0]))
        .containsIgnoringCase("Allow-Origin: https://eu.shop.test");
    assertThat(gateway.send("PUT api /", cafe[0])).doesNotContainIgnoringCase("Allow-Origin");
    assertThat(gateway.destination("OPTIONS api /", cafe)).isEqualTo("403");
    assertThat(gateway.destination("OPTIONS own /", cafe)).isEqualTo("b");
    assertThat(gateway.destination("OPTIONS other /", cafe)).isEqualTo("204");
  }

  @Test
  void backendCanUseCleartextHttp2() {
    // The ingress accepts h2c, so it is its own backend.
    String self =
        RouteFixture.endpoint("self", gateway.port()) + "actormesh.external.self.http2 = on";
    gateway.use(
        "{ host = inner, prefix = /, service = a }, { host = outer, prefix = /, rewrite.host = inner, service = self }",
        self);
    assertThat(gateway.destination("GET outer /x")).isEqualTo("a");

    String old =
        RouteFixture.endpoint("old", gateway.portOf("a")) + "actormesh.external.old.http2 = on";
    gateway.use("{ prefix = /, service = old }", old);
    assertThat(gateway.send("GET outer /x"))
        .as("the response of an HTTP/1.1 server")
        .startsWith("HTTP/1.1 50");
  }

  @Test
  void routeSetsTheContentTypeExceptThatOfTheIngressesErrors() {
    gateway.use("{ prefix = /, service = a, response-headers.set.Content-Type = text/csv }");

    assertThat(gateway.send("GET h /").toLowerCase(Locale.ROOT))
        .containsOnlyOnce("content-type:")
        .contains("content-type: text/csv");
    assertThat(gateway.send("GET h /a/%2e%2e;/b"))
        .contains("application/problem+json")
        .doesNotContain("text/csv");
  }
}
