package io.actormesh.runtime.auth;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.actormesh.runtime.ingress.IngressFixture;
import io.actormesh.test.VirtualTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningKeysTest {

  private static final String UNSUPPORTED =
      "{\"kty\":\"EC\",\"crv\":\"brainpoolP256r1\",\"x\":\"AA\",\"y\":\"AA\"}";

  @TempDir Path folder;

  /**
   * Replaces a set that has the key "old", and returns the IDs of the keys that are then accepted.
   */
  private List<String> keysAfter(String replacement) throws Exception {
    Path file = Files.writeString(folder.resolve("jwks"), "{\"keys\":[" + key("old") + "]}");
    VirtualTime time = new VirtualTime();
    var settings =
        IngressFixture.withConfig(
                "auth.jwt { jwks = \"" + file + "\", issuer = i, audience = [a] }")
            .security()
            .auth()
            .jwt()
            .orElseThrow();
    SigningKeys keys =
        new SigningKeys(
            settings, settings.issuers().get(0), InstantSource.system(), time, Runnable::run);
    keys.refresh().toCompletableFuture().join();
    Files.writeString(file, replacement);
    time.advance(Duration.ofMinutes(5));
    keys.refresh().toCompletableFuture().join();
    return Stream.of("old", "new")
        .filter(
            id ->
                requireNonNull(keys.current())
                    .hasKeyFor(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(id).build()))
        .toList();
  }

  private static String key(String id) throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).keyID(id).generate().toPublicJWK().toJSONString();
  }

  @Test
  void emptySetWithdrawsAllKeys() throws Exception {
    assertThat(keysAfter("{\"keys\":[]}")).isEmpty();
  }

  @Test
  void unusableKeysAreSkipped() throws Exception {
    assertThat(keysAfter("{\"keys\":[7," + UNSUPPORTED + "," + key("new") + "]}"))
        .containsExactly("new");
  }

  @Test
  void malformedFileWithdrawsAllKeys() throws Exception {
    assertThat(keysAfter("{\"error\":\"unavailable\"}")).isEmpty();
  }
}
