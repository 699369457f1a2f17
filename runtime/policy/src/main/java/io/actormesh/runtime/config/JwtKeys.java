package io.actormesh.runtime.config;

import io.actormesh.membership.secrets.CredentialFile;
import io.actormesh.membership.secrets.CredentialFileException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  private static final TextRule CLAIM_VALUE =
      new TextRule("a claim value that is not blank", text -> !text.isBlank());

  private static final List<String> SOURCES = List.of("jwks", "secret", "secret-file");

  private static final List<String> OPTIONS =
      List.of(
          "scheme",
          "issuer",
          "audience",
          "required-claims",
          "authority-file",
          "algorithms",
          "identity-claim",
          "roles-claim");

  /** The limit on the secrets in a file, because a forged token is checked against each. */
  private static final int MAX_SECRETS = 10;

  private JwtKeys() {}

  static Optional<IngressSecurity.Jwt> read(StrictConfig jwt) {
    Optional<URI> keys =
        Protection.read(jwt, "jwks", TextRule.PATH, "secret", "secret-file")
            .flatMap(text -> parseJwksUri(jwt, text));
    Optional<SecretKey> secret =
        Protection.read(jwt, "secret", SECRET, "jwks", "secret-file").map(JwtKeys::toKey);
    Optional<Path> secretFile = Protection.file(jwt, "secret-file", "jwks", "secret");
    boolean shared = secret.isPresent() || secretFile.isPresent();
    Set<String> algorithms = Set.copyOf(jwt.stringList("algorithms", ALGORITHM));
    IngressSecurity.Jwt settings =
        new IngressSecurity.Jwt(
            keys.orElse(URI.create("file:///none")),
            Protection.read(jwt, "issuer", TextRule.LINE, "jwks").orElse(""),
            Set.copyOf(jwt.stringList("audience", TextRule.LINE)),
            shared && algorithms.equals(DEFAULT_ALGORITHMS) ? Set.of("HS256") : algorithms,
            jwt.string("identity-claim", TextRule.LINE),
            jwt.string("roles-claim", TextRule.LINE),
            jwt.duration("clock-skew", Duration.ZERO, Duration.ofMinutes(10)),
            (int) jwt.bytes("max-token", 256, 1 << 20),
            jwt.duration("refresh", Duration.ofMillis(100), Duration.ofDays(1)),
            jwt.duration("cooldown", Duration.ofMillis(1), Duration.ofHours(1)),
            jwt.duration("timeout", Duration.ofMillis(10), Duration.ofMinutes(1)),
            Protection.file(jwt, "authority-file"),
            jwt.flag("allow-missing-audience"),
            jwt.string("scheme", SCHEME),
            secret,
            secretFile,
            requiredClaims(jwt));
    List<String> sources = SOURCES.stream().filter(key -> Protection.hasValue(jwt, key)).toList();
    if (sources.size() > 1) {
      jwt.reject(
          sources.get(1),
          "both " + sources.get(1) + " and " + sources.get(0) + " are set",
          "Remove one of them");
    }
    checkAlgorithms(jwt, settings);
    if (keys.isEmpty() && !shared) {
      checkUnused(jwt);
      return Optional.empty();
    }
    if (secretFile.isPresent() && jwt.isValid("algorithms")) {
      var unused =
          Protection.content(
              jwt,
              "secret-file",
              secretFile.get(),
              settings::secretsOf,
              "Generate a secret with 'openssl rand -hex 32'");
    }
    checkJwt(jwt, settings);
    return Optional.of(settings);
  }

  /**
   * Reports settings that remain after the source of keys has been lost, as with an unset variable.
   */
  private static void checkUnused(StrictConfig jwt) {
    if (SOURCES.stream().allMatch(key -> jwt.isValid(key) && !Protection.isNone(jwt, key))) {
      Protection.rejectUnused(
          jwt,
          OPTIONS,
          "this setting is for JWT authentication, but jwks, secret and secret-file are all missing",
          "Set one of them, or set jwks = none to disable JWT authentication");
    }
  }

  private static Map<String, List<String>> requiredClaims(StrictConfig jwt) {
    Map<String, List<String>> claims = jwt.stringListsByPath("required-claims", CLAIM_VALUE);
    if (claims.containsValue(List.of())) {
      jwt.reject(
          "required-claims",
          "a claim has no accepted value",
          "List at least one value for each claim");
    }
    return claims;
  }

  static List<SecretKey> secrets(CredentialFile file, Set<String> algorithms)
      throws CredentialFileException {
    int required = algorithms.stream().mapToInt(JwtKeys::keyBytes).max().orElse(0);
    List<SecretKey> secrets = new ArrayList<>();
    var unused = file.requireLines();
    for (CredentialFile.Line line : file.entries()) {
      // Every line is a valid key, so a line of prose must not count as one.
      String text = line.text().strip();
      SecretKey key = toKey(text);
      if (!line.fields().equals(List.of(text))
          || key.getEncoded().length < required
          || Protection.isGuessable(text)) {
        throw file.malformed(line, "a secret of at least " + required + " bytes, without spaces");
      }
      secrets.add(key);
    }
    if (secrets.size() > MAX_SECRETS) {
      throw file.invalid("has more than " + MAX_SECRETS + " secrets");
    }
    return secrets;
  }

  private static SecretKey toKey(String secret) {
    return new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HMAC");
  }

  private static int keyBytes(String algorithm) {
    return Integer.parseInt(algorithm.substring(2)) / Byte.SIZE;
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
      int required = keyBytes(algorithm);
      if (algorithm.startsWith("HS") != settings.hasSecret()) {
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
    if (settings.issuer().isEmpty() && !settings.hasSecret()) {
      jwt.reject(
          "issuer",
          "an issuer is required when jwks is set",
          "Set it to the iss claim of the tokens to accept");
    }
    if (settings.audiences().isEmpty()
        && !settings.allowMissingAudience()
        && !settings.hasSecret()) {
      jwt.reject(
          "audience",
          "an audience is required when jwks is set, so that tokens issued for other APIs are"
              + " rejected",
          "Set it to the aud claim of the tokens issued for this mesh, or enable"
              + " allow-missing-audience if the tokens have no aud claim");
    }
    if (settings.hasSecret()
        && jwt.isSet("audience")
        && jwt.isEmpty("audience")
        && jwt.isValid("audience")) {
      jwt.reject(
          "audience",
          "the list is empty, which would accept every audience",
          "List the accepted values, or remove the setting");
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
