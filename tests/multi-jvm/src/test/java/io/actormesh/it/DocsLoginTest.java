package io.actormesh.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.Query;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the login of the {@code /docs} page in a real browser, with a simulated issuer. */
@Tag("full")
@SharesBrowser
class DocsLoginTest {

  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final Map<String, String> AUTHORIZATION = new ConcurrentHashMap<>();
  private static final Map<String, String> TOKEN_REQUEST = new ConcurrentHashMap<>();

  private static String accessToken;
  private static HttpServer issuer;
  private static Browser browser;
  private static MeshNode node;

  @BeforeAll
  static void start() throws Exception {
    issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String name = "http://127.0.0.1:" + issuer.getAddress().getPort();
    serveIssuer(name);
    browser = Browser.open();
    node =
        MeshNode.builder()
            .host(PageSamples.CONTRACT, PageSamples::create)
            .expose(PageSamples.CONTRACT)
            .config(
                ConfigFactory.parseString(
                    """
                    actormesh.ingress.auth {
                      required = on
                      jwt { issuer = "%s", secret = "%s", login-client-id = docs }
                    }
                    """
                        .formatted(name, SECRET)))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .start();
    await().atMost(Duration.ofSeconds(60)).until(node::ready);
  }

  private static void serveIssuer(String name) throws Exception {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.HS256),
            new JWTClaimsSet.Builder()
                .issuer(name)
                .subject("ann")
                .expirationTime(Date.from(Instant.now().plusSeconds(3600)))
                .build());
    token.sign(new MACSigner(SECRET));
    accessToken = token.serialize();
    String discovery =
        "{'issuer':'@','authorization_endpoint':'@/authorize','token_endpoint':'@/token'}";
    issuer.createContext(
        "/.well-known/openid-configuration",
        exchange -> respond(exchange, discovery.replace("@", name)));
    issuer.createContext(
        "/authorize",
        exchange -> {
          AUTHORIZATION.putAll(Query.create(exchange.getRequestURI().getRawQuery()).toMap());
          String target =
              AUTHORIZATION.get("redirect_uri") + "?code=c1&state=" + AUTHORIZATION.get("state");
          exchange.getResponseHeaders().set("Location", target);
          exchange.sendResponseHeaders(302, -1);
          exchange.close();
        });
    issuer.createContext(
        "/token",
        exchange -> {
          String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          TOKEN_REQUEST.putAll(Query.create(form).toMap());
          respond(exchange, "{'access_token':'" + accessToken + "'}");
        });
    issuer.start();
  }

  private static void respond(HttpExchange exchange, String json) throws IOException {
    exchange.getResponseHeaders().set("Access-Control-Allow-Origin", "*");
    exchange.sendResponseHeaders(200, 0);
    exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }

  @AfterAll
  static void stop() throws Exception {
    issuer.stop(0);
    if (browser != null) {
      browser.close();
    }
    if (node != null) {
      node.kill().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
  }

  private static String docs() {
    return "http://127.0.0.1:" + node.httpPort().orElseThrow() + "/docs";
  }

  @Test
  void loginWithPkceAuthorizesRequests() throws Exception {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(docs() + "#exhibits_count");
      page.locator("#scopes").fill("openid orders:write");
      page.locator("#login").click();
      page.waitForSelector("#login-status:text('Logged in')");
      Locator count = page.locator("#exhibits_count");
      count.locator("button[type=submit]").click();

      assertThat(count.locator(".status")).containsText("200 OK");
      assertThat(page.url()).isEqualTo(docs() + "#exhibits_count");
      assertThat(page.evaluate("sessionStorage.length + localStorage.length")).isEqualTo(0);
    }
    byte[] verifier = TOKEN_REQUEST.getOrDefault("code_verifier", "").getBytes(UTF_8);
    assertThat(AUTHORIZATION)
        .containsEntry("client_id", "docs")
        .containsEntry("scope", "openid orders:write")
        .containsEntry(
            "code_challenge",
            Base64URL.encode(MessageDigest.getInstance("SHA-256").digest(verifier)).toString());
    assertThat(TOKEN_REQUEST).containsEntry("code", "c1").containsEntry("redirect_uri", docs());
    // The page learns from a 401 that the API description needs credentials.
    assertThat(browser.errors()).allMatch(error -> error.contains("401"));
  }

  @Test
  void enteredCredentialsLoadTheDescriptionAndAuthorizeRequests() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(docs() + "#exhibits_count");
      page.locator("#credential").fill("Bearer " + accessToken);
      page.locator("#credential").press("Enter");

      Locator count = page.locator("#exhibits_count");
      count.locator("button[type=submit]").click();
      assertThat(count.locator(".status")).containsText("200 OK");
    }
  }

  @Test
  void unsolicitedCodeIsNotRedeemed() {
    try (Page page = browser.window(1280, ColorScheme.LIGHT)) {
      page.navigate(docs() + "?code=c2&state=x");

      assertThat(page.locator("#login-status")).containsText("does not belong to a login");
      assertThat(TOKEN_REQUEST).doesNotContainValue("c2");
    }
  }
}
