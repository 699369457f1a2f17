package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.ingress.IngressFixture;
import io.actormesh.test.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the token cache by counting the verifications that are passed to the executor. */
class TokenCacheTest {

  /** A size that holds about twelve of this test's tokens. */
  private static final int CACHE_BYTES = 4800;

  private static final Instant NOT_BEFORE = Instant.ofEpochSecond(1000);
  private static final Instant EXPIRY = Instant.ofEpochSecond(5000);

  private final VirtualTime time = new VirtualTime();
  private final ECKey key = newKey();
  private final Path file;
  private final Jwt settings;
  private final SigningKeys keys;
  private final JwtVerifier verifier;
  private Instant now = NOT_BEFORE;
  private int verifications;

  TokenCacheTest(@TempDir Path folder) throws IOException, JOSEException {
    file = folder.resolve("jwks");
    settings =
        IngressFixture.withConfig(
                "auth.jwt { jwks = \"" + file + "\", issuer = i, audience = [a] }")
            .security()
            .auth()
            .jwt()
            .orElseThrow();
    InstantSource clock = () -> now;
    keys = new SigningKeys(settings, settings.issuers().get(0), clock, time, Runnable::run);
    verifier = new JwtVerifier(settings, List.of(keys), CACHE_BYTES, clock, time);
    download(new JWKSet(key).toString());
  }

  private static ECKey newKey() throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).keyID("k").generate();
  }

  private void download(String keySet) throws IOException {
    Files.writeString(file, keySet);
    time.advance(settings.refresh());
    var unused = keys.refresh();
  }

  private String token(String subject, String... roles) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k").build(),
            new JWTClaimsSet.Builder()
                .issuer("i")
                .audience("a")
                .subject(subject)
                .claim("roles", List.of(roles))
                .notBeforeTime(Date.from(NOT_BEFORE))
                .expirationTime(Date.from(EXPIRY))
                .build());
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }

  private CompletableFuture<String> send(String token, Executor executor) {
    return AuthenticationResult.resolve(verifier.check(token, executor))
        .toCompletableFuture()
        .thenApply(
            result ->
                result instanceof AuthenticationResult.Identified known
                    ? known.caller().identity()
                    : ((AuthenticationResult.Rejected) result).reason().label());
  }

  /** Returns the caller's identity, or the reason for the rejection. */
  private String send(String token) {
    return send(
            token,
            task -> {
              verifications++;
              task.run();
            })
        .getNow("pending");
  }

  private boolean isCached(String token) {
    return send(token, task -> {}).isDone();
  }

  @Test
  void tokenIsVerifiedOnce() throws Exception {
    String ann = token("ann");
    String bob = token("bob");
    for (int i = 0; i < 10; i++) {
      assertThat(List.of(send(ann), send(bob))).containsExactly("ann", "bob");
    }
    assertThat(verifications).isEqualTo(2);
  }

  @Test
  void callingThreadParsesNoToken() throws Exception {
    assertThat(List.of(token("ann"), "malformed")).noneMatch(this::isCached);
  }

  @Test
  void tokenWithForeignCharactersIsRejected() throws Exception {
    String token = token("ann");
    assertThat(List.of(send(token + "!!$$"), send(token + "é"))).containsOnly("malformed");
  }

  @ParameterizedTest
  @CsvSource({"9223372036854776, 5000", "1e300, 5000", "1000, -9223372036854776"})
  void timeThatOverflowsIsRejected(String notBefore, String expiry) throws Exception {
    String claims =
        "{'iss':'i','aud':'a','sub':'ann','nbf':" + notBefore + ",'exp':" + expiry + "}";
    JWSObject token =
        new JWSObject(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k").build(),
            new Payload(claims.replace('\'', '"')));
    token.sign(new ECDSASigner(key));
    assertThat(send(token.serialize())).isEqualTo("malformed");
  }

  @Test
  void entryEndsWithTheTokensValidity() throws Exception {
    String token = token("ann");
    assertThat(send(token)).isEqualTo("ann");
    now = EXPIRY.plus(settings.clockSkew()).minusNanos(1);
    assertThat(isCached(token)).isTrue();
    now = now.plusNanos(1);
    assertThat(send(token)).isEqualTo("expired");
    now = NOT_BEFORE.minus(settings.clockSkew()).minusNanos(1);
    assertThat(send(token)).isEqualTo("not-yet-valid");
  }

  @Test
  void entryEndsWhenItsKeyIsReplacedUnderTheSameId() throws Exception {
    String token = token("ann");
    assertThat(send(token)).isEqualTo("ann");
    download(new JWKSet(newKey()).toString());
    assertThat(send(token)).isEqualTo("signature");
  }

  @Test
  void entryEndsWhenTheKeyFileBreaks() throws Exception {
    String token = token("ann");
    assertThat(send(token)).isEqualTo("ann");
    download("{");
    assertThat(send(token)).isEqualTo("keys-unavailable");
  }

  @Test
  void entrySurvivesOnlyADownloadOfTheSameKeys() throws Exception {
    String token = token("ann");
    assertThat(send(token)).isEqualTo("ann");
    download(new JWKSet(key).toString());
    verifier.trimCache();
    assertThat(isCached(token)).isTrue();

    download(new JWKSet(List.of(newKey(), key)).toString());
    assertThat(isCached(token)).isFalse();
    assertThat(send(token)).isEqualTo("ann");
    assertThat(isCached(token)).isTrue();
  }

  @Test
  void forgedTokensAndOtherSpellingsEvictNothing() throws Exception {
    String ann = token("ann");
    String eve = token("eve");
    assertThat(List.of(send(ann), send(eve))).containsExactly("ann", "eve");
    String forged = ann.substring(0, ann.lastIndexOf('.')) + eve.substring(eve.lastIndexOf('.'));
    for (int i = 0; i < 15; i++) {
      assertThat(send(forged)).isEqualTo("signature");
      String spelling = eve + "!".repeat(i + 1);
      var unused = send(spelling);
      assertThat(isCached(spelling)).isFalse();
    }
    assertThat(List.of(ann, eve)).allMatch(this::isCached);
  }

  @Test
  void cacheIsBoundedInBytes() throws Exception {
    assertThat(cachedOf20()).isBetween(10L, 12L);
    download(new JWKSet(List.of(key, newKey())).toString());
    assertThat(cachedOf20("r".repeat(70))).isBetween(7L, 8L);
  }

  private long cachedOf20(String... roles) throws JOSEException {
    List<String> tokens = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      tokens.add(token("user" + i, roles));
      assertThat(send(tokens.get(i))).isEqualTo("user" + i);
    }
    return tokens.stream().filter(this::isCached).count();
  }
}
