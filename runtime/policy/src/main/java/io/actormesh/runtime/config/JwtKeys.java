package io.actormesh.runtime.config;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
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
          "roles-claim",
          "login-client-id");

  private JwtKeys() {}

  static Optional<IngressSecurity.Jwt> read(StrictConfig jwt) {
    Optional<SecretKey> secret =
        Protection.read(jwt, "secret", SECRET, "jwks", "secret-file").map(JwtKeys::toKey);
    Optional<Path> secretFile = Protection.file(jwt, "secret-file", "jwks", "secret");
    boolean shared = secret.isPresent() || secretFile.isPresent();

    Optional<String> loginClientId = jwt.optionalString("login-client-id", TextRule.LINE);
    List<JwtIssuer> issuers =
        JwtIssuerKeys.read(
            jwt, shared, SOURCES.stream().noneMatch(jwt::isSet), loginClientId.isPresent());
    Set<String> algorithms = Set.copyOf(jwt.stringList("algorithms", ALGORITHM));
    IngressSecurity.Jwt settings =
        new IngressSecurity.Jwt(
            issuers,
            jwt.stringList("audience", TextRule.LINE),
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
            requiredClaims(jwt),
            jwt.flag("allow-id-tokens"),
            jwt.flag("allow-bound-tokens"),
            loginClientId);
    List<String> sources = SOURCES.stream().filter(key -> Protection.hasValue(jwt, key)).toList();
    if (sources.size() > 1) {
      jwt.reject(
          sources.get(1),
          "both " + sources.get(1) + " and " + sources.get(0) + " are set",
          "Remove one of them");
    }
    checkAlgorithms(jwt, settings);
    if (issuers.isEmpty()) {
      checkUnused(jwt);
      return Optional.empty();
    }
    if (secretFile.isPresent() && jwt.isValid("algorithms")) {
      var unused =
          Protection.content(
              jwt,
              "secret-file",
              secretFile.get(),
              file -> secrets(file, settings),
              "Generate a secret with 'openssl rand -hex 32'");
    }
    checkJwt(jwt, settings);
    return Optional.of(settings);
  }

  /**
   * Reports settings that remain after the source of keys has been lost, as with an unset variable.
   */
  private static void checkUnused(StrictConfig jwt) {
    if (jwt.isValid("issuer")
        && SOURCES.stream().allMatch(key -> jwt.isValid(key) && !Protection.isNone(jwt, key))) {
      Protection.rejectUnused(
          jwt,
          OPTIONS,
          "this setting is for JWT authentication, but issuer, jwks, secret and secret-file are all missing",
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

  private static List<SecretKey> secrets(CredentialFile file, IngressSecurity.Jwt settings)
      throws CredentialFileException {
    List<SecretKey> secrets = new ArrayList<>();
    var unused = file.requireLines();
    for (CredentialFile.Line line : file.entries()) {
      secrets.add(settings.secretOf(file, line));
    }
    if (secrets.size() > IngressSecurity.Jwt.MAX_SECRETS) {
      throw file.invalid("has more than " + IngressSecurity.Jwt.MAX_SECRETS + " secrets");
    }
    return secrets;
  }

  static SecretKey secret(CredentialFile file, CredentialFile.Line line, Set<String> algorithms)
      throws CredentialFileException {
    int required = algorithms.stream().mapToInt(JwtKeys::keyBytes).max().orElse(0);
    // Every line is a valid key, so a line of prose must not count as one.
    String text = line.text().strip();
    SecretKey key = toKey(text);
    if (!line.fields().equals(List.of(text))
        || key.getEncoded().length < required
        || Protection.isGuessable(text)) {
      throw file.malformed(line, "a secret of at least " + required + " bytes, without spaces");
    }
    return key;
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
    if (settings.issuers().get(0).names().isEmpty() && !settings.hasSecret()) {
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
          "an audience is required, so that tokens issued for other APIs are rejected",
          "Choose a name that only this API has, and configure the issuer to add it to the aud claim."
              + " If the issuer's tokens have no aud claim, enable allow-missing-audience");
    }
    if (settings.hasSecret()
        && jwt.isSet("audience")
        && jwt.isEmpty("audience")
        && jwt.isValid("audience")) {
      jwt.reject(
          "audience",
          "the list is empty, so every token with an aud claim would be rejected",
          "List the accepted values, or remove the setting");
    }
    if (settings.authorities().isPresent()
        && settings.issuers().stream()
            .noneMatch(issuer -> "https".equals(issuer.keys().getScheme()))) {
      jwt.reject(
          "authority-file",
          "authority-file can only be used when the keys come from an https URL",
          "Remove it");
    }
    if (settings.loginClientId().isPresent() && !settings.scheme().equalsIgnoreCase("Bearer")) {
      jwt.reject(
          "login-client-id",
          "an OpenID login needs the scheme Bearer",
          "Remove login-client-id or scheme");
    }
    if (settings.algorithms().isEmpty()) {
      jwt.reject(
          "algorithms",
          "the list of signature algorithms is empty",
          "List the algorithms that the issuer uses, such as RS256");
    }
  }
}
