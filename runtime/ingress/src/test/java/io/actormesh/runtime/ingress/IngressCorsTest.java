package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.request.Cors;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressCorsTest {

  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                """
                auth.required = on
                auth.api-keys.keys.ci.sha256 = "%s"
                cors { origins = ["https://shop.test", "https://*.example.org"], credentials = on }
                max-header-bytes = 1 KiB
                max-headers = 20
                max-uri = 1 KiB
                max-response = 1 KiB
                http2 = on
                """
                    .formatted("0".repeat(64))));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @Test
  void ingressHandlesPreflightFromAllowedOrigin() throws Exception {
    HttpResponse<String> response = options("https://a.b.example.org");
    assertThat(response.statusCode()).isEqualTo(204);
    assertThat(header(response, "Access-Control-Allow-Origin"))
        .isEqualTo("https://a.b.example.org");
    assertThat(header(response, "Access-Control-Allow-Methods")).contains("PUT");
    assertThat(header(response, "Access-Control-Allow-Headers")).contains("Authorization");
    assertThat(header(response, "Access-Control-Allow-Credentials")).isEqualTo("true");
    assertThat(header(response, "Access-Control-Max-Age")).isEqualTo("600");
    assertThat(header(response, "Vary")).startsWith("Origin");
  }

  @Test
  void disallowedOriginReceivesNoAllowOriginHeader() throws Exception {
    for (HttpResponse<String> response :
        List.of(options("https://evil.test"), greet("https://example.org"))) {
      assertThat(header(response, "Access-Control-Allow-Origin")).isEmpty();
      assertThat(header(response, "Vary")).startsWith("Origin");
    }
  }

  @Test
  void rejectionHasCorsHeadersForAllowedOrigin() throws Exception {
    HttpResponse<String> response = greet("https://shop.test");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(header(response, "Access-Control-Allow-Origin")).isEqualTo("https://shop.test");
    assertThat(header(response, "Access-Control-Expose-Headers")).contains("X-Request-Id");
  }

  @Test
  void wildcardMatchesOnlySubdomainLabels() {
    Cors cors = new Cors(settings("https://*.example.org", "http://localhost:3000"));
    assertThat(List.of("https://a.example.org", "https://A.b.Example.org", "http://localhost:3000"))
        .allMatch(cors::allows);
    assertThat(
            List.of(
                "https://example.org",
                "https://.example.org",
                "http://a.example.org",
                "https://a.example.org:8443",
                "https://a.example.org.evil.test",
                "https://evil.test/.example.org",
                "https://evil.test#.example.org",
                "https://u@x.example.org",
                "http://localhost:3001",
                "null"))
        .noneMatch(cors::allows);
    assertThat(new Cors(settings("*")).allows("null")).isTrue();
  }

  @Test
  void rejectsTooManyOrOversizedHeadersWith431() throws Exception {
    String tooMany = "X-A: 1\r\n".repeat(30);
    String tooLargeInTotal = ("X-A: " + "x".repeat(200) + "\r\n").repeat(6);
    String oneTooLarge = "X-A: " + "x".repeat(3000) + "\r\n";
    for (String headers : List.of(tooMany, tooLargeInTotal, oneTooLarge)) {
      try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
        raw.send("GET /orders HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n");
        String limit = headers.equals(tooMany) ? "max-headers" : "max-header-bytes";
        assertThat(raw.response())
            .startsWith("HTTP/1.1 431")
            .contains("MESH-HEADERS-TOO-LARGE", "\"name\":\"ingress." + limit + '"');
      }
    }
  }

  @Test
  void rejectsOversizedUriWith414() throws Exception {
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send("GET /orders?customer=" + "x".repeat(2000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertThat(raw.response())
          .startsWith("HTTP/1.1 414")
          .contains("MESH-URI-TOO-LONG", "\"name\":\"ingress.max-uri\"");
    }
  }

  /**
   * Verifies that errors from the HTTP parser have CORS headers. Without them, a web page sees only
   * "Failed to fetch" and cannot report that its query or cookies are too long.
   */
  @Test
  void parserErrorsHaveCorsHeaders() throws Exception {
    String origin = "Origin: https://shop.test";
    Map<String, String> statusByRequest =
        Map.of(
            "GET /orders?customer=" + "x".repeat(6000) + " HTTP/1.1\r\nHost: a\r\n" + origin, "414",
            "GET /orders HTTP/1.1\r\nHost: a\r\nCookie: " + "x".repeat(3000) + "\r\n" + origin,
                "431",
            "GET /orders HTTP/1.1\r\n" + origin + "\r\nHost: a\r\n" + "X-A: 1\r\n".repeat(30),
                "431",
            "GET /orders HTTP/1.1\r\nHost: a\r\n" + origin + "\r\nContent-Length: x", "400",
            "GET /o HTTP/1.1\r\nHost: a\r\n" + origin + "\r\nX-A: " + "x".repeat(100_000), "431");
    for (Map.Entry<String, String> entry : statusByRequest.entrySet()) {
      for (String sent : List.of(entry.getKey(), entry.getKey().replace("shop", "evil"))) {
        try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
          String response = raw.send(sent + "\r\n\r\n").response();
          assertThat(response).startsWith("HTTP/1.1 " + entry.getValue()).contains("Vary: Origin");
          assertThat(response.contains("Access-Control-Allow-Origin: https://shop.test"))
              .as(response)
              .isEqualTo(sent.contains("shop"));
        }
      }
    }
  }

  @Test
  void rejectsOversizedUriOverHttp2With414AndCorsHeaders() throws Exception {
    HttpClient http2Client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
    http2Client.send(ingress.request("OPTIONS", "/orders").build(), BodyHandlers.ofString());
    HttpResponse<String> response =
        http2Client.send(
            ingress
                .request("GET", "/orders?customer=" + "x".repeat(2000))
                .header("Origin", "https://shop.test")
                .build(),
            BodyHandlers.ofString());

    assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
    assertThat(response.statusCode()).isEqualTo(414);
    assertThat(response.body()).contains("ingress.max-uri");
    assertThat(header(response, "Access-Control-Allow-Origin")).isEqualTo("https://shop.test");
  }

  private static IngressSecurity.Cors settings(String... origins) {
    return new IngressSecurity.Cors(
        List.of(origins), List.of(), List.of(), List.of(), false, Duration.ZERO);
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  private static HttpResponse<String> options(String origin) throws Exception {
    return ingress.send(
        ingress
            .request("OPTIONS", "/shop/greet")
            .header("Origin", origin)
            .header("Access-Control-Request-Method", "POST"));
  }

  private static HttpResponse<String> greet(String origin) throws Exception {
    return ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}").header("Origin", origin));
  }

  @ParameterizedTest
  @CsvSource({"same-origin, true", "same-site, false", "cross-site, false"})
  void pageWithAHiddenOriginMayUseCookiesOnlyForItsOwnOrigin(String site, boolean allowed) {
    var security = IngressFixture.withConfig("").security();
    var request =
        org.apache.pekko.http.javadsl.model.HttpRequest.POST("/")
            .addHeader(RawHeader.create("Origin", "null"))
            .addHeader(RawHeader.create("Sec-Fetch-Site", site));
    assertThat(new Cors(security.cors()).mayUseCookies(request)).isEqualTo(allowed);
  }
}
