package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IngressApiKeysTest {

  private static String hash(String key) throws Exception {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  private static HttpResponse<String> greet(IngressFixture ingress, String... headers)
      throws Exception {
    return ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}").headers(headers));
  }

  @Test
  void apiKeyAuthenticatesAndIdentifiesCaller() throws Exception {
    try (IngressFixture ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                "auth.required = on, auth.api-keys { header = X-Key, keys { billing { sha256 = "
                    + hash("s3cret")
                    + ", roles = [reports] } } }, access.rules = [ { deny = [\"role:reports\"],"
                    + " routes = [\"PATCH /notes\"] } ]"))) {
      assertThat(greet(ingress, "X-Key", "s3cret").statusCode()).isEqualTo(200);
      assertThat(ingress.gateway.options.get(0).identity()).isEqualTo("billing");
      HttpResponse<String> wrong = greet(ingress, "x-key", "s3cre");
      assertThat(wrong.statusCode()).isEqualTo(401);
      assertThat(wrong.body()).contains("MESH-BAD-CREDENTIALS").doesNotContain("s3cre");
      assertThat(wrong.headers().allValues("WWW-Authenticate"))
          .containsExactly("ApiKey realm=\"actormesh\", header=\"X-Key\"");
      assertThat(greet(ingress, "X-Key", "s3cret", "X-Key", "s3cret").statusCode()).isEqualTo(401);
      assertThat(greet(ingress, "X-API-Key", "s3cret").statusCode()).isEqualTo(401);
      // The Authorization header is ignored when JWT authentication is not configured.
      assertThat(greet(ingress, "X-Key", "s3cret", "Authorization", "Bearer x").statusCode())
          .isEqualTo(200);
      assertThat(
              ingress
                  .send(
                      ingress
                          .request("PATCH", "/notes")
                          .method(
                              "PATCH",
                              java.net.http.HttpRequest.BodyPublishers.ofString("{\"text\":\"x\"}"))
                          .headers("X-Key", "s3cret", "Content-Type", "application/json"))
                  .statusCode())
          .isEqualTo(403);
      assertThat(ingress.observer.rejected)
          .containsExactly("unknown-key", "ambiguous", "missing", "forbidden");
    }
  }

  @Test
  void reloadsKeyFileWithoutRestart(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("keys"), "# The first key\nold " + hash("k0"));
    try (IngressFixture ingress =
        new IngressFixture(
            IngressFixture.withConfig(
                "auth.api-keys { file = \"" + file + "\", reload = 100 ms }"))) {
      assertThat(greet(ingress, "X-API-Key", "k1").statusCode()).isEqualTo(401);
      replace(file, "ci " + hash("k1") + "\n\nops " + hash("k2") + " admin,reports\n");
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> greet(ingress, "X-API-Key", "k1").statusCode() == 200);
      assertThat(greet(ingress, "X-API-Key", "k2").statusCode()).isEqualTo(200);
      replace(file, "nonsense\nci " + hash("k1"));
      await().atMost(Duration.ofSeconds(20)).until(() -> !ingress.ingress.warnings().isEmpty());
      assertThat(greet(ingress, "X-API-Key", "k1").statusCode()).isEqualTo(200);
      await().until(() -> greet(ingress, "X-API-Key", "k2").statusCode() == 401);

      replace(file, "ops " + hash("k2") + "\n");
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> greet(ingress, "X-API-Key", "k1").statusCode() == 401);
      assertThat(greet(ingress, "X-API-Key", "k2").statusCode()).isEqualTo(200);
    }
  }

  /**
   * Replaces the file atomically, because a write can outlast the short reload interval of the
   * test.
   */
  private static void replace(Path file, String text) throws IOException {
    Files.move(
        Files.writeString(file.resolveSibling("next"), text), file, StandardCopyOption.ATOMIC_MOVE);
  }

  @Test
  void tokenCannotImpersonateApiKeyIdentity() throws Exception {
    try (TokenIssuer issuer = new TokenIssuer();
        IngressFixture ingress =
            new IngressFixture(
                IngressFixture.withConfig(
                    "auth.api-keys.keys.billing.sha256 = "
                        + hash("k")
                        + ", auth.jwt { jwks = \""
                        + issuer.url()
                        + "\", issuer = \""
                        + TokenIssuer.NAME
                        + "\", audience = shop-api }"))) {
      String valid = "Bearer " + issuer.token(TokenIssuer.claims());
      String forged = "Bearer " + issuer.token(TokenIssuer.claims().subject("billing"));
      assertThat(greet(ingress, "Authorization", valid).statusCode()).isEqualTo(200);
      assertThat(greet(ingress, "X-API-Key", "k").statusCode()).isEqualTo(200);
      assertThat(greet(ingress, "Authorization", forged).statusCode()).isEqualTo(401);
      assertThat(greet(ingress, "Authorization", valid, "X-API-Key", "k").statusCode())
          .isEqualTo(401);
      assertThat(ingress.observer.rejected).containsExactly("identity", "ambiguous");
    }
  }
}
