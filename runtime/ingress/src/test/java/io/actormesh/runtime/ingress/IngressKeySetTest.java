package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class IngressKeySetTest {

  private static IngressFixture ingress(String jwks, String extraConfig) throws Exception {
    return new IngressFixture(
        IngressFixture.withConfig(
            "auth.jwt { jwks = \""
                + jwks
                + "\", issuer = \""
                + TokenIssuer.NAME
                + "\""
                + ", audience = [shop-api], timeout = 2 s, "
                + extraConfig
                + " }"));
  }

  private static HttpResponse<String> greet(IngressFixture ingress, String token) throws Exception {
    return ingress.send(
        ingress
            .post("/shop/greet", "{\"name\":\"Ann\"}")
            .header("Authorization", "Bearer " + token));
  }

  private static String signed(RSAKey key, String id) throws Exception {
    return TokenIssuer.token(TokenIssuer.claims(), JWSAlgorithm.RS256, id, new RSASSASigner(key));
  }

  @Test
  void unknownKeyTriggersFetchAndIsThenCached() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        IngressFixture ingress =
            ingress(issuer.url(), "cooldown = 1 ms, refresh = 1 d, timeout = 30 s")) {
      RSAKey next = TokenIssuer.otherKey("rsa-2");
      String token = signed(next, "rsa-2");
      assertThat(greet(ingress, token).statusCode()).isEqualTo(401);
      issuer.publish(issuer.rsa, next);
      await().atMost(Duration.ofSeconds(20)).until(() -> greet(ingress, token).statusCode() == 200);
      int fetches = issuer.fetchCount.get();
      assertThat(greet(ingress, token).statusCode()).isEqualTo(200);
      // A token signed with a known key does not trigger another JWKS fetch.
      assertThat(issuer.fetchCount).hasValue(fetches);
      // A token signed with a revoked key is rejected after the next JWKS fetch.
      issuer.publish(issuer.rsa);
      assertThat(greet(ingress, signed(next, "rsa-3")).statusCode()).isEqualTo(401);
      assertThat(greet(ingress, token).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void cooldownLimitsFetchesCausedByUnknownKeys() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        IngressFixture ingress = ingress(issuer.url(), "cooldown = 1 h")) {
      String validToken = issuer.token(TokenIssuer.claims());
      for (int i = 0; i < 20; i++) {
        assertThat(greet(ingress, signed(issuer.rsa, "made-up-" + i)).statusCode()).isIn(401, 503);
      }
      assertThat(issuer.fetchCount).hasValue(2);
      assertThat(greet(ingress, validToken).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void keepsLastValidKeysDuringOutageOrInvalidResponses() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        IngressFixture ingress = ingress(issuer.url(), "cooldown = 100 ms, refresh = 100 ms")) {
      String token = issuer.token(TokenIssuer.claims());
      for (String garbage : List.of("", "<html>", "{}", "{\"keys\":7}")) {
        issuer.respondWith(200, garbage);
        int fetches = issuer.fetchCount.get();
        await().atMost(Duration.ofSeconds(20)).until(() -> issuer.fetchCount.get() > fetches + 1);
        assertThat(greet(ingress, token).statusCode()).isEqualTo(200);
      }
      issuer.respondWith(500, "down");
      int fetches = issuer.fetchCount.get();
      await().atMost(Duration.ofSeconds(20)).until(() -> issuer.fetchCount.get() > fetches + 1);
      assertThat(greet(ingress, token).statusCode()).isEqualTo(200);
      assertThat(ingress.ingress.warnings())
          .singleElement()
          .asString()
          .contains(issuer.url(), "last valid key set remains in use");
      issuer.publish(TokenIssuer.otherKey("rsa-2"));
      await().atMost(Duration.ofSeconds(20)).until(() -> greet(ingress, token).statusCode() == 401);
    }
  }

  @Test
  void ingressStartsWithoutKeysWarnsAndRecovers() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer()) {
      issuer.respondWith(503, "starting");
      try (IngressFixture ingress = ingress(issuer.url(), "cooldown = 100 ms")) {
        String token = issuer.token(TokenIssuer.claims());
        HttpResponse<String> early = greet(ingress, token);
        assertThat(early.statusCode()).isEqualTo(503);
        assertThat(early.body()).contains("MESH-KEYS-UNAVAILABLE");
        assertThat(early.headers().firstValue("Retry-After")).contains("1");
        assertThat(ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}")).statusCode())
            .isEqualTo(200);
        assertThat(ingress.ingress.warnings()).singleElement().asString().contains("503");
        issuer.publish(issuer.rsa);
        await()
            .atMost(Duration.ofSeconds(20))
            .until(() -> greet(ingress, token).statusCode() == 200);
        assertThat(ingress.ingress.warnings()).isEmpty();
      }
    }
  }

  @Test
  void requestsWaitingForKeysDoNotBlockOtherRequests() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        IngressFixture ingress = ingress(issuer.url(), "cooldown = 1 ms, refresh = 1 d")) {
      String validToken = issuer.token(TokenIssuer.claims());
      // Sign all tokens in advance. Signing is slow, and the first request must still be waiting
      // for the JWKS when the last request arrives.
      List<HttpRequest> requests = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        requests.add(
            ingress
                .post("/shop/greet", "{\"name\":\"Ann\"}")
                .header("Authorization", "Bearer " + signed(issuer.rsa, "new-" + i))
                .build());
      }
      issuer.setUnresponsive(true);
      List<CompletableFuture<HttpResponse<String>>> waiting = new ArrayList<>();
      for (HttpRequest request : requests) {
        waiting.add(ingress.client.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
      }
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> ingress.ingress.connections() == 30 && issuer.fetchCount.get() == 2);
      assertThat(greet(ingress, validToken).statusCode()).isEqualTo(200);
      assertThat(waiting).noneMatch(CompletableFuture::isDone);
      assertThat(issuer.fetchCount).hasValue(2);
      for (CompletableFuture<HttpResponse<String>> response : waiting) {
        assertThat(response.get(20, java.util.concurrent.TimeUnit.SECONDS).statusCode())
            .isEqualTo(503);
      }
    }
  }

  @Test
  void floodOfTokensDoesNotDisplaceACachedToken() throws Exception {
    List<RawHttp> flood = new ArrayList<>();
    try (TokenIssuer issuer = new TokenIssuer();
        IngressFixture ingress =
            ingress(issuer.url(), "cooldown = 1 ms, refresh = 1 d, timeout = 1 m")) {
      String valid = issuer.token(TokenIssuer.claims());
      assertThat(greet(ingress, valid).statusCode()).isEqualTo(200);
      // These requests wait for a download that never ends.
      issuer.setUnresponsive(true);
      String request =
          RawHttp.head(
              "GET /orders/1 HTTP/1.1",
              "Host: x",
              "Authorization: Bearer " + signed(issuer.rsa, "unknown"));

      // The flood grows in steps, because the limit of new connections would reject a burst.
      await()
          .pollInterval(Duration.ofMillis(50))
          .atMost(Duration.ofSeconds(40))
          .untilAsserted(
              () -> {
                for (int i = 0; i < 20; i++) {
                  flood.add(new RawHttp(ingress.ingress.port()).send(request));
                }
                assertThat(greet(ingress, "invalid").body())
                    .contains("MESH-INGRESS-LIMIT", "verification of a token");
              });
      await().until(() -> ingress.ingress.inFlight() == 0);
      assertThat(greet(ingress, valid).statusCode()).isEqualTo(200);
      for (RawHttp connection : flood) {
        connection.reset();
      }
    }
  }

  @Test
  void reloadsKeySetFromFile(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("keys.json");
    try (TokenIssuer issuer = new TokenIssuer()) {
      Files.writeString(file, new JWKSet(issuer.rsa).toString(true));
      try (IngressFixture ingress =
          ingress(file.toString(), "cooldown = 100 ms, refresh = 100 ms")) {
        assertThat(greet(ingress, issuer.token(TokenIssuer.claims())).statusCode()).isEqualTo(200);
        Files.writeString(file, new JWKSet(issuer.ec).toString(true));
        await()
            .atMost(Duration.ofSeconds(20))
            .until(() -> greet(ingress, issuer.ecToken(TokenIssuer.claims())).statusCode() == 200);
      }
    }
  }
}
