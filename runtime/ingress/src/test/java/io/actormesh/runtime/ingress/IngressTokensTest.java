package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.PlainJWT;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IngressTokensTest {

  private static TokenIssuer issuer;
  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    issuer = new TokenIssuer();
    ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                """
                auth.required = on
                auth.jwt { jwks = "%s", issuer = "%s", audience = [shop-api], cooldown = 1 ms, timeout = 30 s
                           max-token = 4 KiB }
                access.rules = [
                  { allow = ["scope:orders:write"], routes = ["PUT /orders/*"] }
                  { deny = [anyone], routes = ["PUT *"] }
                  { allow = ["role:admin", "identity:root"], routes = ["DELETE /orders/{id}"] }
                  { deny = [anyone], routes = ["DELETE *"] }
                  { allow = [anonymous], routes = ["shop/find-orders"] }
                ]
                """
                    .formatted(issuer.url(), TokenIssuer.NAME)));
  }

  @AfterAll
  static void close() {
    ingress.close();
    issuer.close();
  }

  @BeforeEach
  void resetRecorders() {
    ingress.gateway.options.clear();
    ingress.observer.rejected.clear();
  }

  private static HttpResponse<String> greet(String authorization) throws Exception {
    return ingress.send(
        ingress.post("/shop/greet", "{\"name\":\"Ann\"}").header("Authorization", authorization));
  }

  private static void assertRejected(String token, String code, String reason) throws Exception {
    HttpResponse<String> response = greet("Bearer " + token);
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).contains("\"code\":\"" + code + "\"").doesNotContain(token);
    assertThat(response.headers().firstValue("WWW-Authenticate").orElse(""))
        .startsWith("Bearer realm=\"actormesh\", error=\"invalid_token\"");
    assertThat(ingress.observer.rejected).containsExactly(reason);
    assertThat(ingress.gateway.options).isEmpty();
  }

  private static void assertBadCredentials(String token, String reason) throws Exception {
    assertRejected(token, "MESH-BAD-CREDENTIALS", reason);
  }

  @Test
  void validTokenAuthenticatesAndIdentifiesCaller() throws Exception {
    assertThat(greet("Bearer " + issuer.token(TokenIssuer.claims())).statusCode()).isEqualTo(200);
    assertThat(greet("bearer  " + issuer.ecToken(TokenIssuer.claims().subject("bob"))).statusCode())
        .isEqualTo(200);
    assertThat(ingress.gateway.options).extracting(o -> o.identity()).containsExactly("ann", "bob");
    assertThat(ingress.gateway.options.get(0).caller()).isEqualTo("ingress@node-1");
  }

  @Test
  void missingTokenReturnsBearerChallenge() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).contains("MESH-UNAUTHENTICATED");
    assertThat(response.headers().allValues("WWW-Authenticate"))
        .containsExactly("Bearer realm=\"actormesh\"");
    assertThat(ingress.observer.rejected).containsExactly("missing");
  }

  @Test
  void rejectsTokenOutsideValidityPeriod() throws Exception {
    Instant now = Instant.now();
    assertRejected(
        issuer.token(TokenIssuer.claims().expirationTime(Date.from(now.minusSeconds(60)))),
        "MESH-EXPIRED-CREDENTIALS",
        "expired");
    resetRecorders();
    assertBadCredentials(
        issuer.token(TokenIssuer.claims().notBeforeTime(Date.from(now.plusSeconds(120)))),
        "not-yet-valid");
    resetRecorders();
    assertBadCredentials(issuer.token(TokenIssuer.claims().expirationTime(null)), "no-expiry");
  }

  @Test
  void toleratesSmallClockSkew() throws Exception {
    Instant now = Instant.now();
    String late = issuer.token(TokenIssuer.claims().expirationTime(Date.from(now.minusSeconds(5))));
    String early = issuer.token(TokenIssuer.claims().notBeforeTime(Date.from(now.plusSeconds(5))));
    assertThat(greet("Bearer " + late).statusCode()).isEqualTo(200);
    assertThat(greet("Bearer " + early).statusCode()).isEqualTo(200);
  }

  @Test
  void rejectsWrongIssuerOrAudience() throws Exception {
    assertBadCredentials(issuer.token(TokenIssuer.claims().issuer("https://evil.test")), "issuer");
    resetRecorders();
    assertBadCredentials(issuer.token(TokenIssuer.claims().audience("other")), "audience");
    resetRecorders();
    assertBadCredentials(issuer.token(TokenIssuer.claims().audience(List.of())), "audience");
  }

  @Test
  void rejectsUnsignedToken() throws Exception {
    assertBadCredentials(new PlainJWT(TokenIssuer.claims().build()).serialize(), "algorithm");
  }

  @Test
  void rejectsHmacWithPublicKeyAndDisallowedAlgorithm() throws Exception {
    byte[] secret = issuer.rsa.toRSAPublicKey().getEncoded();
    assertBadCredentials(
        TokenIssuer.token(TokenIssuer.claims(), JWSAlgorithm.HS256, "rsa-1", new MACSigner(secret)),
        "algorithm");
    resetRecorders();
    assertBadCredentials(
        TokenIssuer.token(
            TokenIssuer.claims(), JWSAlgorithm.RS512, "rsa-1", new RSASSASigner(issuer.rsa)),
        "algorithm");
  }

  @Test
  void rejectsTokenSignedWithOtherKeyRegardlessOfKeyId() throws Exception {
    RSAKey other = TokenIssuer.otherKey("rsa-2");
    assertBadCredentials(
        TokenIssuer.token(
            TokenIssuer.claims(), JWSAlgorithm.RS256, "rsa-1", new RSASSASigner(other)),
        "signature");
    resetRecorders();
    assertBadCredentials(
        TokenIssuer.token(
            TokenIssuer.claims(), JWSAlgorithm.RS256, "rsa-9", new RSASSASigner(other)),
        "unknown-signer");
    resetRecorders();
    // The key ID refers to an EC key, but the token is signed with RSA.
    assertBadCredentials(
        TokenIssuer.token(
            TokenIssuer.claims(), JWSAlgorithm.RS256, "ec-1", new RSASSASigner(issuer.rsa)),
        "unknown-signer");
    resetRecorders();
    assertBadCredentials(
        TokenIssuer.token(TokenIssuer.claims(), JWSAlgorithm.RS256, null, new RSASSASigner(other)),
        "signature");
    assertThat(
            greet(
                    "Bearer "
                        + TokenIssuer.token(
                            TokenIssuer.claims(),
                            JWSAlgorithm.RS256,
                            null,
                            new RSASSASigner(issuer.rsa)))
                .statusCode())
        .isEqualTo(200);
  }

  @Test
  void rejectsCorruptedOrOversizedToken() throws Exception {
    String token = issuer.token(TokenIssuer.claims());
    assertBadCredentials(token.substring(0, token.lastIndexOf('.')), "malformed");
    resetRecorders();
    assertBadCredentials(token.substring(0, token.length() - 10), "signature");
    resetRecorders();
    assertBadCredentials("e30.e30", "malformed");
    resetRecorders();
    assertBadCredentials("no-token", "malformed");
    resetRecorders();
    String[] parts = token.split("\\.", -1);
    assertBadCredentials(parts[0] + ".e30." + parts[2], "signature");
    resetRecorders();
    assertBadCredentials(
        issuer.token(TokenIssuer.claims().claim("pad", "x".repeat(4096))), "too-long");
  }

  @Test
  void rejectsMissingOrInvalidSubject() throws Exception {
    assertBadCredentials(issuer.token(TokenIssuer.claims().subject(null)), "identity");
    resetRecorders();
    assertBadCredentials(issuer.token(TokenIssuer.claims().subject("x".repeat(300))), "identity");
    resetRecorders();
    assertBadCredentials(issuer.token(TokenIssuer.claims().subject("ann\nroot")), "identity");
  }

  @Test
  void rejectsOtherSchemesAndMultipleTokens() throws Exception {
    assertThat(greet("Basic YW5uOnNlY3JldA==").statusCode()).isEqualTo(401);
    String token = issuer.token(TokenIssuer.claims());
    HttpResponse<String> twice =
        ingress.send(
            ingress
                .post("/shop/greet", "{\"name\":\"Ann\"}")
                .header("Authorization", "Bearer " + token)
                .header("Authorization", "Bearer " + token));
    assertThat(twice.statusCode()).isEqualTo(401);
    assertThat(ingress.observer.rejected).containsExactly("malformed", "ambiguous");
  }

  @Test
  void accessRulesMatchScopeRoleAndIdentity() throws Exception {
    String writer = "Bearer " + issuer.token(TokenIssuer.claims());
    String reader = "Bearer " + issuer.token(TokenIssuer.claims().claim("scope", "orders:read"));
    assertThat(put(writer).statusCode()).isEqualTo(200);
    HttpResponse<String> denied = put(reader);
    assertThat(denied.statusCode()).isEqualTo(403);
    assertThat(denied.body()).contains("MESH-FORBIDDEN").contains("\"service\":\"shop\"");
    assertThat(denied.headers().firstValue("WWW-Authenticate")).isEmpty();
    assertThat(delete(writer)).isEqualTo(403);
    assertThat(delete("Bearer " + issuer.token(TokenIssuer.claims().claim("roles", "admin"))))
        .isEqualTo(200);
    assertThat(delete("Bearer " + issuer.token(TokenIssuer.claims().claim("roles", "store admin"))))
        .isEqualTo(403);
    assertThat(delete("Bearer " + issuer.token(TokenIssuer.claims().subject("root"))))
        .isEqualTo(200);
  }

  @Test
  void anonymousRuleAllowsMissingCredentialsButRejectsInvalidCredentials() throws Exception {
    assertThat(ingress.send(ingress.request("GET", "/orders?customer=ann")).statusCode())
        .isEqualTo(200);
    assertThat(ingress.gateway.options.get(0).identity()).isNull();
    assertThat(
            ingress
                .send(
                    ingress
                        .request("GET", "/orders?customer=ann")
                        .header("Authorization", "Bearer x"))
                .statusCode())
        .isEqualTo(401);
  }

  @Test
  void doesNotSend100ContinueWithoutCredentials() throws Exception {
    try (RawHttp raw = new RawHttp(ingress.ingress.port())) {
      raw.send(
          RawHttp.head(
              "POST /shop/greet HTTP/1.1",
              "Host: localhost",
              "Content-Type: application/json",
              "Content-Length: 14",
              "Expect: 100-continue"));
      assertThat(raw.head()).startsWith("HTTP/1.1 401");
    }
  }

  private static HttpResponse<String> put(String authorization) throws Exception {
    ingress.gateway.replyWith(new Shop.Order(1, List.of()));
    try {
      return ingress.send(
          ingress
              .request("PUT", "/orders/ann")
              .method("PUT", java.net.http.HttpRequest.BodyPublishers.ofString("{\"lines\":[]}"))
              .header("Content-Type", "application/json")
              .header("Authorization", authorization));
    } finally {
      ingress.gateway.replyWith(new Shop.Greeting("Hello, Ann!"));
    }
  }

  private static int delete(String authorization) throws Exception {
    ingress.gateway.replyWith(org.apache.pekko.Done.getInstance());
    try {
      HttpResponse<String> response =
          ingress.send(
              ingress.request("DELETE", "/orders/7").header("Authorization", authorization));
      return response.statusCode() == 204 ? 200 : response.statusCode();
    } finally {
      ingress.gateway.replyWith(new Shop.Greeting("Hello, Ann!"));
    }
  }
}
