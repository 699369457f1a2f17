package io.actormesh.runtime.config;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** Reads {@code actormesh.ingress.auth.jwt}. */
final class JwtKeys {
  private static final TextRule ALGORITHM =
      TextRule.of(
          "RS, PS, ES or HS followed by 256, 384 or 512, such as RS256", "[RPEH]S(256|384|512)");

  private static final TextRule SCHEME =
      TextRule.of("one word, such as Bearer or Token", "[A-Za-z][A-Za-z0-9_.-]{0,63}");
  private static final TextRule SECRET = new TextRule("a string", text -> true).asSecret();
  private static final Set<String> DEFAULT_ALGORITHMS = Set.of("RS256", "ES256");

  private JwtKeys() {}

  static Optional<IngressSecurity.Jwt> read(StrictConfig jwt) {
    Optional<URI> keys =
        jwt.optionalString("jwks", TextRule.PATH).flatMap(text -> parseJwksUri(jwt, text));
    Optional<SecretKey> secret =
        jwt.optionalString("secret", SECRET)
            .filter(text -> !text.isEmpty())
            .map(text -> new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HMAC"));
    Set<String> algorithms = Set.copyOf(jwt.stringList("algorithms", ALGORITHM));
    IngressSecurity.Jwt settings =
        new IngressSecurity.Jwt(
            keys.orElse(URI.create("file:///none")),
            jwt.optionalString("issuer", TextRule.LINE).orElse(""),
            Set.copyOf(jwt.stringList("audience", TextRule.LINE)),
            secret.isPresent() && algorithms.equals(DEFAULT_ALGORITHMS)
                ? Set.of("HS256")
                : algorithms,
            jwt.string("identity-claim", TextRule.LINE),
            jwt.string("roles-claim", TextRule.LINE),
            jwt.duration("clock-skew", Duration.ZERO, Duration.ofMinutes(10)),
            (int) jwt.bytes("max-token", 256, 1 << 20),
            jwt.duration("refresh", Duration.ofMillis(100), Duration.ofDays(1)),
            jwt.duration("cooldown", Duration.ofMillis(1), Duration.ofHours(1)),
            jwt.duration("timeout", Duration.ofMillis(10), Duration.ofMinutes(1)),
            jwt.optionalString("authority-file", TextRule.PATH).map(Path::of),
            jwt.flag("allow-missing-audience"),
            jwt.string("scheme", SCHEME),
            secret);
    checkAlgorithms(jwt, settings);
    if (keys.isPresent() && secret.isPresent()) {
      jwt.reject("secret", "both secret and jwks are set", "Remove one of them");
    }
    if (keys.isEmpty() && secret.isEmpty()) {
      return Optional.empty();
    }
    checkJwt(jwt, settings);
    return Optional.of(settings);
  }

  /**
   * Keeps the two kinds of keys apart, because anyone could sign a token with a public key as the
   * secret.
   */
  private static void checkAlgorithms(StrictConfig jwt, IngressSecurity.Jwt settings) {
    int bytes = settings.secret().map(key -> key.getEncoded().length).orElse(0);
    for (String algorithm : settings.algorithms()) {
      if (!ALGORITHM.accepts(algorithm)) {
        continue;
      }
      int required = Integer.parseInt(algorithm.substring(2)) / Byte.SIZE;
      if (algorithm.startsWith("HS") != settings.secret().isPresent()) {
        jwt.reject(
            "algorithms",
            algorithm + " does not match the kind of key",
            "Use HS256, HS384 or HS512 with secret, and another algorithm, such as RS256, with jwks");
      } else if (bytes > 0 && bytes < required) {
        jwt.reject(
            "secret",
            "the secret is too short for "
                + algorithm
                + " (expected: at least "
                + required
                + " bytes)",
            "Generate one with 'openssl rand -hex 32'");
      }
    }
  }

  private static void checkJwt(StrictConfig jwt, IngressSecurity.Jwt settings) {
    if (settings.issuer().isEmpty() && settings.secret().isEmpty()) {
      jwt.reject(
          "issuer",
          "an issuer is required when jwks is set",
          "Set it to the iss claim of the tokens to accept");
    }
    if (settings.audiences().isEmpty()
        && !settings.allowMissingAudience()
        && settings.secret().isEmpty()) {
      jwt.reject(
          "audience",
          "an audience is required when jwks is set, so that tokens issued for other APIs are"
              + " rejected",
          "Set it to the aud claim of the tokens issued for this mesh, or enable"
              + " allow-missing-audience if the tokens have no aud claim");
    }
    if (settings.authorities().isPresent() && !"https".equals(settings.keys().getScheme())) {
      jwt.reject(
          "authority-file",
          "authority-file can only be used when jwks is an https URL",
          "Remove it");
    }
    if (settings.algorithms().isEmpty()) {
      jwt.reject(
          "algorithms",
          "the list of signature algorithms is empty",
          "List the algorithms that the issuer uses, such as RS256");
    }
  }

  private static Optional<URI> parseJwksUri(StrictConfig jwt, String text) {
    if (!text.contains("://")) {
      return Optional.of(Path.of(text).toAbsolutePath().toUri());
    }
    try {
      URI uri = URI.create(text);
      boolean loopbackHttp = "http".equals(uri.getScheme()) && HostNames.isLoopback(uri.getHost());
      if (uri.getHost() != null && ("https".equals(uri.getScheme()) || loopbackHttp)) {
        return Optional.of(uri);
      }
    } catch (IllegalArgumentException invalid) {
      // A malformed URI is reported below, like any other invalid JWKS location.
    }
    jwt.reject(
        "jwks",
        "invalid JWKS location (expected: a file path or an https URL)",
        "Use a file path or an https URL. Plain http is allowed only for loopback addresses,"
            + " because an attacker who replaces the keys in transit could forge tokens");
    return Optional.empty();
  }
}
