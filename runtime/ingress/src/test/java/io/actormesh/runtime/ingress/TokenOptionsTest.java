package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.OpenSsl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the JWT settings for issuers that need non-default options. */
class TokenOptionsTest {

  private static final RSAKey KEY = TokenIssuer.otherKey("key-1");
  private static final String KEY_SET = new JWKSet(KEY).toString();

  @TempDir Path folder;

  private static IngressFixture ingress(String jwks, String extraConfig) throws Exception {
    IngressFixture ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                "auth.jwt { jwks = \"%s\", issuer = \"%s\", audience = [shop-api], timeout = 20 s\n%s }"
                    .formatted(jwks, TokenIssuer.NAME, extraConfig)));
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
    return ingress;
  }

  private IngressFixture ingress(String extraConfig) throws Exception {
    return ingress(Files.writeString(folder.resolve("jwks.json"), KEY_SET).toString(), extraConfig);
  }

  private static int status(
      IngressFixture ingress, JWTClaimsSet.Builder claims, JWSAlgorithm algorithm)
      throws Exception {
    String token = TokenIssuer.token(claims, algorithm, "key-1", new RSASSASigner(KEY));
    return ingress
        .send(ingress.request("GET", "/orders/1").header("Authorization", "Bearer " + token))
        .statusCode();
  }

  @Test
  void acceptsOnlyConfiguredAlgorithms() throws Exception {
    try (IngressFixture ingress = ingress("algorithms = [RS512, PS256]")) {
      assertThat(status(ingress, TokenIssuer.claims(), JWSAlgorithm.RS512)).isEqualTo(200);
      assertThat(status(ingress, TokenIssuer.claims(), JWSAlgorithm.PS256)).isEqualTo(200);
      assertThat(status(ingress, TokenIssuer.claims(), JWSAlgorithm.RS256)).isEqualTo(401);
    }
  }

  @Test
  void allowMissingAudienceStillRejectsWrongAudience() throws Exception {
    try (IngressFixture ingress = ingress("allow-missing-audience = on")) {
      assertThat(status(ingress, TokenIssuer.claims().audience(List.of()), JWSAlgorithm.RS256))
          .isEqualTo(200);
      assertThat(status(ingress, TokenIssuer.claims().audience("other"), JWSAlgorithm.RS256))
          .isEqualTo(401);
    }
  }

  @Test
  void requiredClaimsAdmitOnlyAccessTokensOfTheClient() throws Exception {
    try (IngressFixture ingress =
        ingress(
            "allow-missing-audience = on, required-claims { token_use = access, client_id = [web, app] }")) {
      JWTClaimsSet.Builder claims =
          TokenIssuer.claims().audience(List.of()).claim("client_id", "app");

      assertThat(status(ingress, claims, JWSAlgorithm.RS256)).isEqualTo(401);
      assertThat(status(ingress, claims.claim("token_use", "id"), JWSAlgorithm.RS256))
          .isEqualTo(401);
      assertThat(status(ingress, claims.claim("token_use", "access"), JWSAlgorithm.RS256))
          .isEqualTo(200);
      assertThat(status(ingress, claims.claim("client_id", "other"), JWSAlgorithm.RS256))
          .isEqualTo(401);
    }
  }

  @Test
  void defaultSizeLimitAdmitsTwoHundredGroups() throws Exception {
    List<String> groups = IntStream.range(0, 200).mapToObj(i -> new UUID(i, i).toString()).toList();
    JWTClaimsSet.Builder claims = TokenIssuer.claims().claim("groups", groups);
    try (IngressFixture defaults = ingress("roles-claim = groups");
        IngressFixture lower = ingress("roles-claim = groups, max-token = 8 KiB")) {
      assertThat(status(defaults, claims, JWSAlgorithm.RS256)).isEqualTo(200);
      assertThat(status(lower, claims, JWSAlgorithm.RS256)).isEqualTo(401);
    }
  }

  @Test
  void unusableRolesClaimIsLogged() throws Exception {
    try (CapturedLogs log = CapturedLogs.of("io.actormesh.runtime.auth").start();
        IngressFixture ingress = ingress("roles-claim = realm.rols")) {
      assertThat(status(ingress, TokenIssuer.claims(), JWSAlgorithm.RS256)).isEqualTo(200);

      log.awaitMessage("realm.rols", "roles-claim");
    }
  }

  @Test
  void secretIsRevokedAsSoonAsItsFileLacksIt() throws Exception {
    String first = "1".repeat(32);
    String second = "2".repeat(32);
    Path file = Files.writeString(folder.resolve("secrets"), first);
    try (IngressFixture ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                "auth { api-keys.keys.a.sha256 = \""
                    + first
                    + second
                    + "\", api-keys.reload = 100 ms, jwt.audience = [shop-api], jwt.secret-file = \""
                    + file
                    + "\" }"))) {
      ingress.gateway.replyWith(new Shop.Order(1, List.of()));
      assertThat(status(ingress, second)).isEqualTo(401);

      Files.writeString(file, first + "\r\n" + second);
      await().until(() -> status(ingress, second) == 200);
      Files.writeString(file, "short\n#" + first + "\n" + second);
      await().until(() -> status(ingress, first) == 401);
      assertThat(ingress.ingress.warnings().toString()).contains("secrets:1");
      assertThat(status(ingress, second)).isEqualTo(200);

      Files.delete(file);
      await().until(() -> status(ingress, second) == 401);
    }
  }

  private static int status(IngressFixture ingress, String secret) throws Exception {
    String token =
        TokenIssuer.token(TokenIssuer.claims(), JWSAlgorithm.HS256, "any", new MACSigner(secret));
    return ingress
        .send(ingress.request("GET", "/orders/1").header("Authorization", "Bearer " + token))
        .statusCode();
  }

  @Test
  void logsActualAndExpectedIssuerOrAudience() throws Exception {
    try (CapturedLogs log = CapturedLogs.of("io.actormesh.runtime.auth").start();
        IngressFixture ingress = ingress("")) {
      assertThat(status(ingress, TokenIssuer.claims().issuer("https://x/"), JWSAlgorithm.RS256))
          .isEqualTo(401);
      assertThat(status(ingress, TokenIssuer.claims().audience("other"), JWSAlgorithm.RS256))
          .isEqualTo(401);

      assertThat(log.messages())
          .anySatisfy(line -> assertThat(line).contains("https://x/", TokenIssuer.NAME))
          .anySatisfy(
              line ->
                  assertThat(line)
                      .contains("[other]", "[shop-api]", "audience mapper", "Do not accept"));
    }
  }

  @Test
  @SuppressForbidden("the JDK's HTTPS server is sufficient to serve a single key set")
  void fetchesKeySetFromServerWithPrivateCa() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.signed("ca", "issuer", "/CN=issuer", "subjectAltName=IP:127.0.0.1");
    CredentialFiles files =
        CredentialFiles.ofServer(openssl.file("issuer.pem"), openssl.file("issuer.key"));
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(Credentials.read(files, InstantSource.system().instant()).context()));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(KEY_SET.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    String url = "https://127.0.0.1:" + server.getAddress().getPort() + "/keys";
    try (IngressFixture trusting =
            ingress(url, "authority-file = \"" + openssl.file("ca.pem") + "\"");
        IngressFixture other = ingress(url, "")) {
      assertThat(status(trusting, TokenIssuer.claims(), JWSAlgorithm.RS256)).isEqualTo(200);
      assertThat(status(other, TokenIssuer.claims(), JWSAlgorithm.RS256)).isEqualTo(503);
    } finally {
      server.stop(0);
    }
  }
}
