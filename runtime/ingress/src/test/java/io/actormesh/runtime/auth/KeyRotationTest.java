package io.actormesh.runtime.auth;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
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
import java.util.ArrayDeque;
import java.util.Date;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests key rotations in virtual time, with the default cooldown of 10 s and timeout of 5 s. */
class KeyRotationTest {

  private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

  private final VirtualTime time = new VirtualTime();
  private final Queue<Runnable> inFlight = new ArrayDeque<>();
  private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
  private final Path file;
  private final SigningKeys keys;
  private final JwtVerifier verifier;
  private int downloads;

  KeyRotationTest(@TempDir Path folder) throws IOException, JOSEException {
    file = folder.resolve("jwks");
    Jwt settings =
        IngressFixture.withConfig(
                "auth.jwt { jwks = \"" + file + "\", issuer = i, audience = [a] }")
            .security()
            .auth()
            .jwt()
            .orElseThrow();
    keys = new SigningKeys(settings, settings.issuers().get(0), CLOCK, time, inFlight::add);
    verifier = new JwtVerifier(settings, List.of(keys), 1 << 20, CLOCK, time);
  }

  @BeforeEach
  void downloadFirstKey() throws IOException {
    publish("first");
    var unused = keys.refresh();
    finishDownloads();
  }

  private void publish(String id) throws IOException {
    Files.writeString(file, new JWKSet(new ECKey.Builder(key).keyID(id).build()).toString());
  }

  private String token(String keyId) throws JOSEException {
    return token(keyId, "i", 3600);
  }

  private String token(String keyId, String issuer, long expirySeconds) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(keyId).build(),
            new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience("a")
                .subject("ann")
                .expirationTime(Date.from(Instant.ofEpochSecond(expirySeconds)))
                .build());
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }

  private CompletableFuture<String> send(String token) {
    return AuthenticationResult.resolve(verifier.check(token, Runnable::run))
        .toCompletableFuture()
        .thenApply(
            end ->
                end instanceof AuthenticationResult.Rejected no ? no.reason().label() : "accepted");
  }

  private CompletableFuture<String> sendAndDownload(String token) {
    CompletableFuture<String> result = send(token);
    finishDownloads();
    return result;
  }

  private void finishDownloads() {
    for (; !inFlight.isEmpty(); downloads++) {
      inFlight.remove().run();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {11, 14, 19, 20, 25})
  void staleClientDoesNotDelayRotation(int rotationSecond) throws Exception {
    String stale = token("deleted");
    for (int second = 0; second <= rotationSecond; second++) {
      assertThat(sendAndDownload(stale)).isCompletedWithValue("unknown-signer");
      time.advance(ofSeconds(1));
    }
    publish("second");

    assertThat(sendAndDownload(token("second"))).isCompletedWithValue("accepted");
  }

  @Test
  void newTokenGets503OrWaitsWhileTheLimitIsUsedUp() throws Exception {
    assertThat(sendAndDownload(token("made-up"))).isCompletedWithValue("unknown-signer");
    publish("second");
    String valid = token("second");
    assertThat(sendAndDownload(valid)).isCompletedWithValue("keys-unavailable");

    time.advance(ofSeconds(8));
    CompletableFuture<String> waiting = sendAndDownload(valid);
    assertThat(waiting).isNotDone();
    time.advance(ofSeconds(2));
    finishDownloads();
    assertThat(waiting).isCompletedWithValue("accepted");
  }

  @Test
  void withdrawnKeyIsRejectedAlthoughTheLimitIsUsedUp() throws Exception {
    publish("second");
    assertThat(sendAndDownload(token("second"))).isCompletedWithValue("accepted");

    assertThat(send(token("first"))).isCompletedWithValue("unknown-signer");
  }

  @Test
  void floodOfUnknownKeysCausesTwoDownloadsPerCooldown() throws Exception {
    String signed = token("made-up");
    String unsigned = signed.substring(0, signed.lastIndexOf('.') + 1);
    for (int i = 0; i < 1200; i++) {
      var unused = sendAndDownload(unsigned + "AAAA" + i);
      time.advance(ofMillis(50));
    }

    assertThat(downloads).isEqualTo(12);
  }

  @Test
  void downloadThatStartedBeforeTheTokenArrivedDoesNotRejectIt() throws Exception {
    time.advance(ofMinutes(5));
    var unused = keys.refresh();
    CompletableFuture<String> result = send(token("second"));
    inFlight.remove().run();
    assertThat(result).isNotDone();

    publish("second");
    finishDownloads();
    assertThat(result).isCompletedWithValue("accepted");
  }

  @Test
  void failedOrSlowDownloadCauses503() throws Exception {
    Files.delete(file);
    assertThat(sendAndDownload(token("second"))).isCompletedWithValue("keys-unavailable");

    time.advance(ofSeconds(10));
    CompletableFuture<String> slow = send(token("second"));
    time.advance(ofSeconds(5));
    assertThat(slow).isCompletedWithValue("keys-unavailable");
  }

  @Test
  void foreignAndExpiredTokensCauseNoDownload() throws Exception {
    assertThat(send(token("x", "another", 3600))).isCompletedWithValue("unknown-signer");
    assertThat(send(token("x", "i", -3600))).isCompletedWithValue("unknown-signer");
    assertThat(inFlight).isEmpty();
  }
}
