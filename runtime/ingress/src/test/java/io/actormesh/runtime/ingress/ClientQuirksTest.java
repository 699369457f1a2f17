package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.ingress.RawHttp2.Frame;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests unusual but harmless requests from browsers, tools and proxies. */
class ClientQuirksTest {

  private static final String GET = "GET /orders/1 HTTP/1.1";
  private static final String HOST = "Host: a";
  private static final String PROXY_V1 = "PROXY TCP4 203.0.113.7 10.0.0.1 4711 80\r\n";

  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    ingress = new IngressFixture(IngressFixture.withConfig("http2 = on, cors.origins = [\"*\"]"));
    ingress.gateway.respondWith(
        message ->
            CompletableFuture.completedFuture(
                message instanceof Shop.Greet
                    ? new Shop.Greeting("hi")
                    : new Shop.Order(1, List.of())));
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  private static String send(IngressFixture target, String request) throws IOException {
    try (RawHttp http = new RawHttp(target.ingress.port())) {
      return http.send(request).response();
    }
  }

  private static String greet(String type, String body) throws IOException {
    return send(
        ingress,
        RawHttp.head(
                "POST /shop/greet HTTP/1.1",
                HOST,
                "Content-Type: " + type,
                "Content-Length: " + body.length())
            + body);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"application/json;", "application/json; charset", "Application/JSON ;a=;"})
  void ignoresContentTypeParameters(String type) throws IOException {
    assertThat(greet(type, "{\"name\":\"Ann\"}")).startsWith("HTTP/1.1 200 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "undefined", "null"})
  void ignoresContentTypeOfRequestWithoutBody(String type) throws IOException {
    assertThat(send(ingress, RawHttp.head(GET, HOST, "Content-Type: " + type)))
        .startsWith("HTTP/1.1 200 ");
  }

  @Test
  void skipsByteOrderMark() throws IOException {
    String mark = new String(new char[] {0xEF, 0xBB, 0xBF});

    assertThat(greet("application/json", mark + "{\"name\":\"Ann\"}")).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void ignoredQueryParametersAreConfigurable() throws Exception {
    String withCacheBuster = RawHttp.head("GET /orders/1?_=123&gad_source=1 HTTP/1.1", HOST);
    assertThat(send(ingress, withCacheBuster)).startsWith("HTTP/1.1 200 ");

    try (IngressFixture custom =
        new IngressFixture(IngressFixture.withConfig("ignored-query-parameters = [\"ref*\"]"))) {
      custom.gateway.replyWith(new Shop.Order(1, List.of()));

      assertThat(send(custom, RawHttp.head("GET /orders/1?referrer=a HTTP/1.1", HOST)))
          .startsWith("HTTP/1.1 200 ");
      assertThat(send(custom, withCacheBuster)).startsWith("HTTP/1.1 400 ");
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, 1", "20, 6000"})
  void servesAllPipelinedRequests(int requests, int cookieLength) throws IOException {
    try (RawHttp http = new RawHttp(ingress.ingress.port())) {
      String request = RawHttp.head(GET, HOST, "Cookie: a=" + "b".repeat(cookieLength));
      http.send(request.repeat(requests));
      for (int i = 0; i < requests; i++) {
        assertThat(http.response()).startsWith("HTTP/1.1 200 ");
      }
      assertThat(http.send(request).response()).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void http2CookieFieldsCountAsOneHeader() throws IOException {
    String[] cookies =
        IntStream.range(0, 100)
            .mapToObj(i -> List.of("cookie", "c" + i + "=1"))
            .flatMap(List::stream)
            .toArray(String[]::new);
    try (RawHttp2 http = new RawHttp2(ingress.ingress.port())) {
      var unused = http.open(0x5, RawHttp2.head("GET", "/orders/1", cookies));

      Frame body = http.read(0);

      assertThat(body.payload().utf8String()).startsWith("{\"id\":1");
    }
  }

  @Test
  void preflightAllowsBaggageHeader() throws IOException {
    String preflight =
        RawHttp.head(
            "OPTIONS /orders/1 HTTP/1.1",
            HOST,
            "Origin: http://b",
            "Access-Control-Request-Method: GET");

    assertThat(send(ingress, preflight)).containsPattern("Access-Control-Allow-Headers: .*baggage");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "X-Forwarded-For: 1.2.3.4",
        "Forwarded: for=1.2.3.4",
        "Via: 1.1 a",
        "X-Real-IP: 1.2.3.4"
      })
  void proxiedRequestIsNotUpgradedToHttp2(String header) throws IOException {
    String offer =
        "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk";

    assertThat(send(ingress, RawHttp.head(GET, HOST, offer))).startsWith("HTTP/1.1 101 ");
    assertThat(send(ingress, RawHttp.head(GET, HOST, offer, header))).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void acceptsProxyProtocolFromTrustedProxy() throws Exception {
    String version2 =
        new String(
            HexFormat.of().parseHex("0d0a0d0a000d0a515549540a2111000ccb0071070a00000112670050"),
            StandardCharsets.ISO_8859_1);
    try (IngressFixture behindProxy =
        new IngressFixture(
            IngressFixture.withConfig(
                "trusted-proxies = [127.0.0.1], access.rules = [{ allow = [anyone], routes = [\"*\"] }]"))) {
      behindProxy.gateway.replyWith(new Shop.Order(1, List.of()));
      // A TCP proxy forwards the client's X-Forwarded-For header unchanged, so the ingress must
      // ignore it.
      String request = RawHttp.head(GET, HOST, "X-Forwarded-For: 198.51.100.1");

      for (String header : List.of(PROXY_V1, version2)) {
        assertThat(send(behindProxy, header + request)).startsWith("HTTP/1.1 200 ");
      }
      assertThat(behindProxy.gateway.options)
          .extracting(CallOptions::flow)
          .containsOnly(InetAddress.getByName("203.0.113.7").hashCode());
      assertThat(send(behindProxy, "PROXY UNKNOWN\r\n" + request)).startsWith("HTTP/1.1 200 ");
      assertThat(send(behindProxy, request)).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void rejectsProxyProtocolFromUntrustedPeerAndSuggestsFix() throws IOException {
    assertThat(send(ingress, PROXY_V1 + RawHttp.head(GET, HOST)))
        .startsWith("HTTP/1.1 400 ")
        .contains("actormesh.ingress.trusted-proxies");
  }
}
