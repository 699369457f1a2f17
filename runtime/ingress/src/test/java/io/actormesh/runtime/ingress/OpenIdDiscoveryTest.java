package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import io.actormesh.runtime.auth.AuthenticationResult;
import io.actormesh.runtime.auth.Authenticator;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.JwtIssuer;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.swagger.v3.parser.OpenAPIV3Parser;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an issuer and an audience suffice. */
@Tag("full")
class OpenIdDiscoveryTest {

  private static final String DOCUMENT = "/realms/shop/.well-known/openid-configuration";

  private final TokenIssuer issuer = new TokenIssuer();
  private final String name = issuer.url("/realms/shop");

  OpenIdDiscoveryTest() throws IOException, JOSEException {}

  @AfterEach
  void close() {
    issuer.close();
  }

  private static IngressSettings settings(String issuer, String more) {
    return IngressFixture.withConfig(
        "auth.jwt { issuer = \"%s\", audience = [shop-api], timeout = 30 s, cooldown = 1 ms\n%s }"
            .formatted(issuer, more));
  }

  private static Authenticator open(String issuer, String more) {
    Authenticator authenticator =
        Authenticator.open(
            settings(issuer, more).security().auth(),
            InstantSource.system(),
            Ticker.system(),
            Runnable::run);
    authenticator.warmUp().toCompletableFuture().join();
    return authenticator;
  }

  private void assertAccepts(Authenticator authenticator, String iss) throws JOSEException {
    assertThat(
            authenticator.checkBrowserToken(
                issuer.ecToken(TokenIssuer.claims().issuer(iss)), Runnable::run))
        .isInstanceOf(AuthenticationResult.Identified.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/"})
  void keysComeFromTheDiscoveryDocument(String suffix) throws Exception {
    issuer.serve(DOCUMENT, TokenIssuer.discoveryDocument(name + suffix, issuer.url()));

    assertAccepts(open(name + suffix, ""), name + suffix);
  }

  @Test
  void eachListedIssuerIsDiscovered() throws Exception {
    String first = issuer.serveDiscovery("/a");
    String second = issuer.serveDiscovery("/b");
    Authenticator authenticator = open(first, "issuer = [\"" + first + "\", \"" + second + "\"]");
    assertAccepts(authenticator, first);
    assertAccepts(authenticator, second);
  }

  @Test
  void templateInTheDocumentIsReported() {
    issuer.serve(DOCUMENT, TokenIssuer.discoveryDocument(issuer.url("/{tenantid}"), issuer.url()));
    assertThat(open(name, "").warnings())
        .singleElement()
        .asString()
        .contains("each accepted tenant");
  }

  @Test
  void oauthMetadataIsTheFallback() throws Exception {
    issuer.serve(
        "/.well-known/oauth-authorization-server/realms/shop",
        TokenIssuer.discoveryDocument(name, issuer.url()));

    assertAccepts(open(name, ""), name);
  }

  @Test
  void jwksMayNameADiscoveryDocument() throws Exception {
    issuer.serve(DOCUMENT, TokenIssuer.discoveryDocument(TokenIssuer.NAME, issuer.url()));

    assertAccepts(
        open(TokenIssuer.NAME, "jwks = \"" + issuer.url(DOCUMENT) + '"'), TokenIssuer.NAME);
  }

  @Test
  void documentOfAnotherIssuerIsRejected() {
    issuer.serve(DOCUMENT, TokenIssuer.discoveryDocument(name + "/", issuer.url()));

    assertThat(open(name, "").warnings())
        .singleElement()
        .asString()
        .contains("503", "'" + name + "/' (expected: exactly '" + name + "')", "also set jwks");
    assertThat(issuer.fetchCount).hasValue(0);
  }

  @Test
  void documentMayReferOnlyToProtectedKeys() {
    JwtIssuer local = settings(name, "").security().auth().jwt().orElseThrow().issuers().get(0);
    JwtIssuer remote =
        settings(TokenIssuer.NAME, "").security().auth().jwt().orElseThrow().issuers().get(0);
    assertThat(local.allowsKeysAt(URI.create("http://keys.test/"))).isFalse();
    assertThat(remote.allowsKeysAt(URI.create(issuer.url()))).isFalse();
    assertThat(remote.allowsKeysAt(URI.create("https://keys.test/"))).isTrue();

    issuer.serve(DOCUMENT, TokenIssuer.discoveryDocument(name, "keys.json"));
    assertThat(open(name, "").warnings()).singleElement().asString().contains("needs an https URL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<html>", "[]", "null", "{\"keys\":[]}", "{\"issuer\":7}"})
  void malformedDocumentIsReported(String document) {
    issuer.serve(DOCUMENT, document);

    assertThat(open(name, "").warnings()).singleElement().asString().contains("is unavailable");
  }

  @Test
  void oversizedDocumentIsRejected() {
    issuer.serve(DOCUMENT, " ".repeat(1 << 20) + TokenIssuer.discoveryDocument(name, issuer.url()));

    assertThat(open(name, "").warnings()).singleElement().asString().contains("limit");
  }

  @Test
  void issuerThatIsMissingAtTheStartIsFoundLater() throws Exception {
    Authenticator authenticator = open(name, "");
    assertThat(authenticator.warnings())
        .singleElement()
        .asString()
        .contains("no discovery document");

    var unused = issuer.serveDiscovery("/realms/shop");
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(5))
        .until(
            () -> {
              authenticator.refresh();
              return authenticator.warnings().isEmpty();
            });
    assertAccepts(authenticator, name);
  }

  @Test
  void jwksNoneDisablesDiscovery() {
    assertThat(settings(name, "jwks = none").security().auth().jwt()).isEmpty();
  }

  @Test
  void openApiDocumentOffersTheLoginBesideBearerTokens() throws Exception {
    var unused = issuer.serveDiscovery("/realms/shop");
    try (IngressFixture ingress = new IngressFixture(settings(name, "login-client-id = docs"))) {
      String document = ingress.send(ingress.request("GET", "/openapi.json")).body();

      assertThat(new OpenAPIV3Parser().readContents(document).getMessages()).isEmpty();
      JsonNode schemes = new ObjectMapper().readTree(document).at("/components/securitySchemes");
      assertThat(schemes.at("/bearer/scheme").asText()).isEqualTo("bearer");
      assertThat(schemes.at("/openId/openIdConnectUrl").asText()).isEqualTo(issuer.url(DOCUMENT));
      assertThat(schemes.at("/openId/x-client-id").asText()).isEqualTo("docs");
      assertThat(schemes.at("/openId/x-audience").asText()).isEqualTo("shop-api");
      assertThat(
              ingress
                  .send(ingress.request("GET", "/docs"))
                  .headers()
                  .firstValue("Content-Security-Policy")
                  .orElse(""))
          .contains("connect-src 'self' " + issuer.url("") + ";");
    }
  }
}
