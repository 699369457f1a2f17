package io.actormesh.runtime.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** The signing keys of a token issuer. Immutable, and compared by identity. */
final class Jwks {

  private static final int MIN_RSA_BITS = 2048;

  /**
   * The maximum number of keys, which is far more than any real issuer has. The limit is needed
   * because a token without a key ID may be checked against every key.
   */
  private static final int MAX_KEYS = 100;

  private record Signer(@Nullable String id, JWSAlgorithm algorithm, JWSVerifier verifier) {}

  static final Jwks EMPTY = new Jwks(List.of());

  private final List<Signer> signers;

  /** Returns the set of shared secrets, which match any key ID. */
  static Jwks ofSecrets(List<SecretKey> secrets, Set<String> algorithms) {
    try {
      List<Signer> signers = new ArrayList<>();
      for (SecretKey secret : secrets) {
        JWSVerifier verifier = new MACVerifier(secret.getEncoded());
        algorithms.forEach(
            name -> signers.add(new Signer(null, JWSAlgorithm.parse(name), verifier)));
      }
      return new Jwks(List.copyOf(signers));
    } catch (JOSEException e) {
      throw new IllegalArgumentException("Invalid " + SigningKeys.SECTION + ".secret", e);
    }
  }

  private Jwks(List<Signer> signers) {
    this.signers = signers;
  }

  /**
   * Creates a key set from the given keys, keeping only those that support at least one of the
   * algorithms.
   *
   * @throws KeySourceException if there are more than 100 such keys
   */
  static Jwks of(JWKSet set, Set<String> algorithms) throws KeySourceException {
    List<Signer> signers = new ArrayList<>();
    for (JWK key : set.getKeys()) {
      JWSVerifier verifier = verifier(key);
      if (verifier != null) {
        verifier.supportedJWSAlgorithms().stream()
            .filter(
                algorithm ->
                    algorithms.contains(algorithm.getName()) && allowsAlgorithm(key, algorithm))
            .forEach(algorithm -> signers.add(new Signer(key.getKeyID(), algorithm, verifier)));
      }
    }
    long keys = signers.stream().map(Signer::verifier).distinct().count();
    if (keys > MAX_KEYS) {
      throw new KeySourceException(
          "Invalid number of keys that support "
              + algorithms
              + ": "
              + keys
              + " (expected: at most "
              + MAX_KEYS
              + ")");
    }
    return new Jwks(List.copyOf(signers));
  }

  /** Parses a key set, and skips the keys that are invalid or unsupported (RFC 7517, section 5). */
  static JWKSet parse(Map<String, Object> json) throws ParseException {
    List<Object> members = JSONObjectUtils.getJSONArray(json, "keys");
    if (members == null) {
      throw new ParseException("The member \"keys\" is missing", 0);
    }
    return new JWKSet(members.stream().flatMap(Jwks::parseKey).toList());
  }

  @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
  private static Stream<JWK> parseKey(Object member) {
    try {
      return Stream.of(JWK.parse((Map<String, Object>) member));
    } catch (ParseException | RuntimeException unusable) {
      return Stream.empty();
    }
  }

  boolean isEmpty() {
    return signers.isEmpty();
  }

  /** Returns whether this set verifies every token that an earlier set verified. */
  boolean retainsKeysOf(Jwks earlier) {
    return signers.stream()
        .map(Jwks::identityOf)
        .toList()
        .containsAll(earlier.signers.stream().map(Jwks::identityOf).toList());
  }

  private static List<Object> identityOf(Signer signer) {
    Object key = signer.verifier();
    if (key instanceof RSASSAVerifier rsa) {
      key = rsa.getPublicKey();
    } else if (key instanceof ECDSAVerifier ec) {
      key = ec.getPublicKey();
    } else if (key instanceof MACVerifier mac) {
      key = mac.getSecretKey();
    }
    return List.of(Optional.ofNullable(signer.id()), signer.algorithm(), key);
  }

  /** Returns whether any key matches the algorithm and key ID in the token's header. */
  boolean hasKeyFor(JWSHeader header) {
    return signers.stream().anyMatch(signer -> matches(signer, header));
  }

  /** Returns whether the token's signature is valid for any key that matches its header. */
  boolean verifies(com.nimbusds.jwt.SignedJWT token) {
    for (Signer signer : signers) {
      if (matches(signer, token.getHeader()) && verifies(signer, token)) {
        return true;
      }
    }
    return false;
  }

  private static boolean verifies(Signer signer, com.nimbusds.jwt.SignedJWT token) {
    try {
      return signer
          .verifier()
          .verify(token.getHeader(), token.getSigningInput(), token.getSignature());
    } catch (JOSEException e) {
      return false;
    }
  }

  private static boolean matches(Signer signer, JWSHeader header) {
    return signer.algorithm().equals(header.getAlgorithm())
        && (header.getKeyID() == null
            || signer.verifier() instanceof MACVerifier
            || header.getKeyID().equals(signer.id()));
  }

  private static @Nullable JWSVerifier verifier(JWK key) {
    if (key.getKeyUse() != null && !key.getKeyUse().equals(KeyUse.SIGNATURE)) {
      return null;
    }
    try {
      if (key instanceof RSAKey rsa && rsa.size() >= MIN_RSA_BITS) {
        return new RSASSAVerifier(rsa.toRSAPublicKey());
      }
      return key instanceof ECKey ec ? new ECDSAVerifier(ec.toECPublicKey()) : null;
    } catch (JOSEException e) {
      return null;
    }
  }

  private static boolean allowsAlgorithm(JWK key, JWSAlgorithm algorithm) {
    return key.getAlgorithm() == null || key.getAlgorithm().getName().equals(algorithm.getName());
  }
}
