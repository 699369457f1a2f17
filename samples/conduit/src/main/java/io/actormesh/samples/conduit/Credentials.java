package io.actormesh.samples.conduit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Issues tokens and hashes passwords. The ingress verifies the tokens. */
record Credentials(String secret) {
  /** Hashing is slow by design, so it must not run in an actor. */
  private static final Executor HASHING = Executors.newWorkStealingPool();

  String token(String user) {
    var expiry = Date.from(Instant.now().plus(Duration.ofDays(7)));
    var claims = new JWTClaimsSet.Builder().subject(user).expirationTime(expiry).build();
    var token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
    try {
      token.sign(new MACSigner(secret));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return token.serialize();
  }

  /** Hashes a password. The user's random ID is the salt. */
  static CompletionStage<String> hash(String user, String password) {
    var input = new PBEKeySpec(password.toCharArray(), user.getBytes(UTF_8), 210_000, 256);
    return CompletableFuture.supplyAsync(() -> derive(input), HASHING);
  }

  private static String derive(PBEKeySpec input) {
    try {
      var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(input);
      return HexFormat.of().formatHex(key.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
