package io.actormesh.runtime.auth;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.JwtIssuer;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Authenticates requests by API key or JWT. Thread-safe. Only {@link #refresh} may block. */
public final class Authenticator {

  private static final Duration SECRET_FILE_INTERVAL = Duration.ofMillis(2500);

  /** The scheme of tokens, followed by a space. */
  private final String tokenPrefix;

  private final String apiKeyHeader;
  private final @Nullable ApiKeys apiKeys;
  private final @Nullable JwtVerifier tokens;
  private final List<SigningKeys> signingKeys;
  private final List<String> challenges;
  private final Duration refreshInterval;
  private @Nullable ApiKeyTable seenApiKeys;
  private final Map<JwtIssuer, Jwks> seenSigningKeys = new HashMap<>();
  private long revision;

  private Authenticator(
      IngressSecurity.Auth settings,
      @Nullable ApiKeys apiKeys,
      @Nullable JwtVerifier tokens,
      List<SigningKeys> signingKeys) {
    this.apiKeyHeader = settings.apiKeys().header();
    this.apiKeys = apiKeys;
    this.tokenPrefix = settings.jwt().map(IngressSecurity.Jwt::scheme).orElse("Bearer") + " ";
    this.tokens = tokens;
    this.signingKeys = signingKeys;
    this.refreshInterval = refreshInterval(settings);
    List<String> schemes = new ArrayList<>();
    if (tokens != null || settings.application()) {
      schemes.add(tokenPrefix + "realm=\"actormesh\"");
    }
    if (apiKeys != null) {
      schemes.add("ApiKey realm=\"actormesh\", header=\"" + apiKeyHeader + "\"");
    }
    this.challenges = List.copyOf(schemes);
  }

  /**
   * Loads the API keys and creates an authenticator for the configured authentication schemes.
   *
   * @param blocking the executor for blocking file and HTTP operations
   * @throws UncheckedIOException if the API key file cannot be read
   */
  public static Authenticator open(
      IngressSecurity.Auth settings, InstantSource clock, Ticker ticker, Executor blocking) {
    try {
      ApiKeys keys = settings.apiKeys().configured() ? ApiKeys.open(settings.apiKeys()) : null;
      IngressSecurity.Jwt jwt = settings.jwt().orElse(null);
      if (jwt == null) {
        return new Authenticator(settings, keys, null, List.of());
      }
      List<SigningKeys> signingKeys = new ArrayList<>();
      for (JwtIssuer issuer : jwt.issuers()) {
        signingKeys.add(new SigningKeys(jwt, issuer, clock, Timers.system(), blocking));
      }
      long cacheBytes = ResourceLimits.ofJvm().tokenCache();
      return new Authenticator(
          settings,
          keys,
          new JwtVerifier(jwt, signingKeys, cacheBytes, clock, ticker),
          signingKeys);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Failed to read actormesh.ingress.auth.api-keys.file: " + e.getMessage(), e);
    }
  }

  /** Validates the files that the settings refer to, and returns a finding for each problem. */
  public static List<Finding> check(IngressSecurity.Auth settings) {
    List<Finding> findings = new ArrayList<>();
    try {
      var unused = ApiKeys.open(settings.apiKeys());
    } catch (IOException e) {
      findings.add(
          Finding.error(
              ApiKeys.FILE_SETTING,
              "",
              String.valueOf(e.getMessage()),
              "Each line must contain an identity, the SHA-256 hash of its key and, optionally,"
                  + " roles"));
    }
    settings.jwt().filter(jwt -> !jwt.hasSecret()).stream()
        .flatMap(
            jwt ->
                jwt.issuers().stream()
                    .filter(issuer -> "file".equals(issuer.keys().getScheme()))
                    .flatMap(issuer -> problemOfKeyFile(jwt, issuer).stream()))
        .forEach(
            problem ->
                findings.add(
                    Finding.error(
                        "actormesh.ingress.auth.jwt.jwks",
                        "",
                        problem,
                        "Set it to the path or URL of a JSON Web Key Set (JWKS)")));
    settings
        .jwt()
        .flatMap(IngressSecurity.Jwt::authorities)
        .ifPresent(file -> checkAuthorities(file, findings));
    return findings;
  }

  private static Optional<String> problemOfKeyFile(IngressSecurity.Jwt jwt, JwtIssuer issuer) {
    try {
      Path path = Path.of(issuer.keys());
      Path directory = Path.of("").toAbsolutePath();
      // Only the path as it was written shows whether it is a misplaced secret.
      CredentialFile file =
          CredentialFile.read(path.startsWith(directory) ? directory.relativize(path) : path);
      try {
        if (!Jwks.of(Jwks.parse(JSONObjectUtils.parse(file.content())), jwt.algorithms())
            .isEmpty()) {
          return Optional.empty();
        }
      } catch (ParseException | KeySourceException malformed) {
        throw file.invalid("is not a valid key set");
      }
      throw file.invalid("has no key that supports " + new TreeSet<>(jwt.algorithms()));
    } catch (CredentialFileException e) {
      return Optional.of(e.problem());
    }
  }

  private static void checkAuthorities(Path file, List<Finding> findings) {
    try {
      var unused =
          Credentials.read(CredentialFiles.ofClient(file), InstantSource.system().instant());
    } catch (TlsFileException e) {
      String key = SigningKeys.SECTION + "." + e.part().key();
      findings.add(Finding.error(key, "", e.problem(), e.fix()));
    }
  }

  private static Duration refreshInterval(IngressSecurity.Auth settings) {
    // A change takes effect at the second poll, which must still be within the configured interval.
    Duration keys = settings.apiKeys().reload().dividedBy(2);
    Duration tokens =
        settings
            .jwt()
            .map(
                jwt -> jwt.cooldown().compareTo(jwt.refresh()) < 0 ? jwt.cooldown() : jwt.refresh())
            .orElse(keys);
    boolean hasSecretFile = settings.jwt().flatMap(IngressSecurity.Jwt::secretFile).isPresent();
    return Collections.min(List.of(keys, tokens, hasSecretFile ? SECRET_FILE_INTERVAL : keys));
  }

  /**
   * Fetches each issuer's signing keys for the first time. The returned stage completes normally
   * even if the attempt fails.
   */
  public CompletionStage<Boolean> warmUp() {
    CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
    for (SigningKeys keys : signingKeys) {
      all = all.thenCombine(keys.refresh(), Boolean::logicalAnd);
    }
    return all;
  }

  /** Returns the interval at which {@link #refresh} should be called. */
  public Duration refreshInterval() {
    return refreshInterval;
  }

  /**
   * Reloads the API key file and the signing keys if necessary. This method may block on I/O and
   * never throws.
   */
  public void refresh() {
    if (apiKeys != null) {
      apiKeys.refresh();
    }
    for (SigningKeys keys : signingKeys) {
      var unused = keys.refresh();
    }
    if (tokens != null) {
      tokens.trimCache();
    }
  }

  /**
   * Returns a one-sentence warning for each key source (API key file or JWKS) that failed to
   * reload.
   */
  public List<String> warnings() {
    List<String> all = new ArrayList<>();
    if (apiKeys != null) {
      apiKeys.warning().ifPresent(all::add);
    }
    signingKeys.forEach(keys -> keys.warning().ifPresent(all::add));
    return all;
  }

  /**
   * Returns a number that changes when accepted credentials may have been revoked: after a reload
   * of the API keys, or the withdrawal of a signing key.
   */
  @SuppressWarnings("ReferenceEquality") // A reload replaces the immutable key sets.
  public synchronized long revision() {
    ApiKeyTable table = apiKeys == null ? null : apiKeys.table();
    boolean withdrawn = false;
    for (SigningKeys source : signingKeys) {
      Jwks keys = source.current();
      if (keys != null) {
        Jwks seen = seenSigningKeys.put(source.issuer(), keys);
        withdrawn |= seen != null && keys != seen && !keys.retainsKeysOf(seen);
      }
    }
    if (withdrawn || table != seenApiKeys) {
      revision++;
    }
    seenApiKeys = table;

    return revision;
  }

  /** Returns the name of the header that contains the API key. Compare it case-insensitively. */
  public String apiKeyHeader() {
    return apiKeyHeader;
  }

  /**
   * Returns the {@code WWW-Authenticate} challenges, one for each enabled authentication scheme.
   *
   * @param declared the challenges of the application's authenticator, without which it is assumed
   *     to read a token
   */
  public List<String> challenges(List<String> declared) {
    Stream<String> configured =
        challenges.stream()
            .filter(each -> declared.isEmpty() || tokens != null || !each.startsWith(tokenPrefix));
    return Stream.concat(declared.stream(), configured).distinct().toList();
  }

  /**
   * Authenticates the given credentials. Credentials for a scheme that is not enabled are ignored.
   *
   * @param executor verifies a token that is not cached
   */
  public AuthenticationResult check(RequestCredentials credentials, Executor executor) {
    String key = apiKeys == null ? null : credentials.apiKey();
    String authorization = tokens == null ? null : credentials.authorization();
    if (key == null && authorization == null) {
      return AuthenticationResult.ANONYMOUS;
    }
    if (credentials.repeated() || (key != null && authorization != null)) {
      return AuthenticationResult.rejected(CredentialRejection.AMBIGUOUS);
    }
    if (key != null) {
      return checkApiKey(key);
    }
    return checkToken(authorization == null ? "" : authorization, executor);
  }

  /**
   * Authenticates a credential from a browser's cookie, query parameter or WebSocket subprotocol. A
   * value with two dots is treated as a JWT, and any other value as an API key.
   */
  public AuthenticationResult checkBrowserToken(String value, Executor executor) {
    boolean jwt = value.chars().filter(c -> c == '.').count() == 2;
    return apiKeys == null || (tokens != null && jwt)
        ? checkToken(tokenPrefix + value, executor)
        : checkApiKey(value);
  }

  private AuthenticationResult checkApiKey(String key) {
    AuthenticatedCaller caller =
        apiKeys == null || key.isBlank() ? null : apiKeys.table().find(key);
    return caller == null
        ? AuthenticationResult.rejected(CredentialRejection.UNKNOWN_KEY)
        : new AuthenticationResult.Identified(caller);
  }

  private AuthenticationResult checkToken(String authorization, Executor executor) {
    int length = tokenPrefix.length();
    if (tokens == null || !authorization.regionMatches(true, 0, tokenPrefix, 0, length)) {
      return AuthenticationResult.rejected(CredentialRejection.MALFORMED);
    }
    AuthenticationResult result = tokens.check(authorization.substring(length).strip(), executor);
    return result instanceof AuthenticationResult.Pending pending
        ? new AuthenticationResult.Pending(pending.result().thenApply(this::rejectIfApiKeyIdentity))
        : rejectIfApiKeyIdentity(result);
  }

  /**
   * Rejects a token whose identity belongs to an API key. Otherwise, users who can choose their own
   * subject name could impersonate the owner of that key.
   */
  public AuthenticationResult rejectIfApiKeyIdentity(AuthenticationResult result) {
    boolean reserved =
        result instanceof AuthenticationResult.Identified known
            && apiKeys != null
            && apiKeys.table().identities().contains(known.caller().identity());
    return reserved ? AuthenticationResult.rejected(CredentialRejection.IDENTITY) : result;
  }
}
