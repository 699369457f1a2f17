package io.actormesh.runtime.ingress;

import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.extractClientIP;
import static org.apache.pekko.http.javadsl.server.Directives.optionalHeaderValueByName;
import static org.apache.pekko.http.javadsl.server.Directives.path;
import static org.apache.pekko.http.javadsl.server.Directives.respondWithHeader;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACSigner;
import io.actormesh.test.CapturedLogs;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an ingress that has authentication methods, and no other security setting. */
class SecureDefaultsTest {

  private static final String SECRET = "1".repeat(32);

  private static IngressFixture ingress;

  @BeforeAll
  static void start() throws Exception {
    ingress = open("auth { api-keys.keys.ci.environment = KEY, jwt.secret = \"" + SECRET + "\" }");
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  private static IngressFixture open(String hocon) throws Exception {
    Route routes =
        concat(
            path(
                "ip",
                () ->
                    extractClientIP(
                        ip -> complete(ip.getAddress().orElseThrow().getHostAddress()))),
            path(
                "cookie",
                () ->
                    optionalHeaderValueByName("Cookie", cookie -> complete(cookie.orElse("none")))),
            path(
                "shared",
                () ->
                    respondWithHeader(
                        RawHeader.create("Cache-Control", "max-age=60"),
                        () -> complete("shared"))));
    var opened =
        new IngressFixture(
            IngressFixture.withConfig(hocon, Map.of("KEY", "ci-key")),
            Shop.EXPOSED,
            null,
            List.of(routes));
    opened.gateway.replyWith(new Shop.Order(1, List.of()));
    return opened;
  }

  private static HttpResponse<String> send(IngressFixture target, String route, String... headers)
      throws Exception {
    String[] parts = route.split(" ", 2);
    HttpRequest.Builder request = target.request(parts[0], parts[1]);
    return target.send(headers.length == 0 ? request : request.headers(headers));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /orders/1", "GET /ip", "GET /openapi.json"})
  void onlyALocalClientNeedsNoCredentials(String route) throws Exception {
    assertThat(send(ingress, route).statusCode()).isEqualTo(200);
    assertThat(send(ingress, route, "X-Forwarded-For", "127.0.0.1").statusCode()).isEqualTo(401);
    assertThat(send(ingress, route, "Via", "1.1 proxy", "X-API-Key", "ci-key").statusCode())
        .isEqualTo(200);
  }

  @Test
  void documentationPageRevealsOnlyTheAuthenticationSchemes() throws Exception {
    assertThat(send(ingress, "GET /docs", "Via", "1.1 proxy").statusCode()).isEqualTo(200);
    assertThat(send(ingress, "GET /docs/security.json", "Via", "1.1 proxy").body())
        .contains("X-API-Key")
        .doesNotContain("/orders", "shop");
  }

  @ParameterizedTest
  @CsvSource({
    "GET /orders/1, private",
    "GET /ip, private",
    "GET /openapi.json, 'private, no-cache'",
    "GET /shared, max-age=60"
  })
  void authenticatedResponseIsPrivateUnlessItsRouteDecides(String route, String expected)
      throws Exception {
    assertThat(send(ingress, route, "X-API-Key", "ci-key").headers().allValues("Cache-Control"))
        .containsExactly(expected);
    assertThat(send(ingress, route).headers().allValues("Cache-Control").toString())
        .doesNotContain("private");
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Forwarded-For", "X-Real-IP", "Remote-Address"})
  void clientCannotChooseItsAddress(String header) throws Exception {
    assertThat(send(ingress, "GET /ip", header, "6.6.6.6", "X-API-Key", "ci-key").body())
        .isEqualTo("127.0.0.1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE /orders/1", "POST /shop/greet", "POST /ip", "PUT /ip"})
  void unsafeRequestFromAnotherOriginIsRejected(String route) throws Exception {
    assertThat(send(ingress, route, "Origin", "https://evil.test").statusCode()).isEqualTo(403);
    assertThat(send(ingress, route, "Sec-Fetch-Site", "same-site").statusCode()).isEqualTo(403);
    assertThat(send(ingress, route, "Origin", ingress.uri("").toString()).statusCode())
        .isNotEqualTo(403);
    assertThat(send(ingress, route, "Origin", "null", "Sec-Fetch-Site", "same-origin").statusCode())
        .isNotEqualTo(403);
  }

  @Test
  void sharedSecretDoesNotAdmitATokenForAnotherAudience() throws Exception {
    try (CapturedLogs log = CapturedLogs.of("io.actormesh.runtime.auth").start()) {
      assertThat(statusWithAudience(List.of())).isEqualTo(200);
      assertThat(statusWithAudience(List.of("newsletter"))).isEqualTo(401);
      log.awaitMessage("newsletter", "actormesh.ingress.auth.jwt.audience");
    }
  }

  private static int statusWithAudience(List<String> audience) throws Exception {
    String token =
        TokenIssuer.token(
            TokenIssuer.claims().audience(audience),
            JWSAlgorithm.HS256,
            "any",
            new MACSigner(SECRET));
    return send(ingress, "GET /orders/1", "Authorization", "Bearer " + token).statusCode();
  }

  @Test
  void proxiedClientsOfAnIngressWithoutAuthenticationGetOnlyThePublicRoutes() throws Exception {
    try (IngressFixture proxied =
        open(
            "trusted-proxies = [\"127.0.0.1\"], access.rules = [{ allow = [anyone], routes = [\"/ip\"] }]")) {
      assertThat(send(proxied, "GET /ip", "X-Forwarded-For", "6.6.6.6, 192.0.2.7").body())
          .isEqualTo("192.0.2.7");
      HttpResponse<String> denied = send(proxied, "GET /orders/1", "X-Forwarded-For", "192.0.2.7");
      assertThat(denied.statusCode()).isEqualTo(403);
      assertThat(denied.body()).contains("allow = [anyone]");

      assertThat(
              send(
                      proxied,
                      "POST /ip",
                      "Origin",
                      "https://shop.test",
                      "X-Forwarded-Host",
                      "shop.test")
                  .statusCode())
          .isEqualTo(200);
      assertThat(
              send(
                      ingress,
                      "POST /ip",
                      "Origin",
                      "https://shop.test",
                      "X-Forwarded-Host",
                      "shop.test")
                  .statusCode())
          .isEqualTo(403);
    }
  }

  @Test
  void wildcardOriginDoesNotReceiveCookies() throws Exception {
    try (IngressFixture any = open("cors.origins = [\"*\"]")) {
      assertThat(send(any, "POST /cookie", "Origin", "https://evil.test", "Cookie", "id=1").body())
          .isEqualTo("none");
      assertThat(send(any, "POST /cookie", "Cookie", "id=1").body()).isEqualTo("id=1");
    }
  }
}
