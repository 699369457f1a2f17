package io.actormesh.runtime.auth;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.config.JwtIssuer;
import io.actormesh.runtime.config.SecretValues;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The signing keys of one token issuer. Downloads run on an executor, and event loops only read the
 * last valid key set. Thread-safe.
 */
final class SigningKeys {

  static final String SECTION = "actormesh.ingress.auth.jwt";

  private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);
  private static final int MAX_REMEMBERED_TOKENS = 1024;
  private static final int FINGERPRINT_LENGTH = 64;

  private final Jwt settings;
  private final JwtIssuer issuer;
  private final Timers timers;
  private final String location;
  private final @Nullable GrantFile<SecretKey> secretFile;
  private final JwksRetriever retriever;
  private final KeyDownloads downloads;

  /** For recent tokens with an unknown key, the number of downloads before they first arrived. */
  private final Map<String, Long> arrivals = new LinkedHashMap<>();

  private volatile @Nullable Jwks current;
  private volatile @Nullable String failure;

  /** The key set before the last withdrawal of a key. Its keys are known not to be new. */
  private volatile @Nullable Jwks superseded;

  /** The number of the last successful download. */
  private volatile long lastSuccess;

  SigningKeys(Jwt settings, JwtIssuer issuer, InstantSource clock, Timers timers, Executor blocking)
      throws IOException {
    this.settings = settings;
    this.issuer = issuer;
    this.timers = timers;
    this.location = SecretValues.redactUrl(issuer.keys().toString());
    Path path = settings.secretFile().orElse(null);
    this.secretFile =
        path == null
            ? null
            : new GrantFile<>(SECTION + ".secret-file", path, Jwt.MAX_SECRETS, settings::secretOf);
    List<SecretKey> secrets =
        secretFile == null ? settings.secret().stream().toList() : secretFile.entries();
    this.current = settings.hasSecret() ? Jwks.ofSecrets(secrets, settings.algorithms()) : null;
    this.retriever = new JwksRetriever(settings, issuer, clock);
    this.downloads = new KeyDownloads(settings, timers, blocking, this::download);
  }

  JwtIssuer issuer() {
    return issuer;
  }

  /** Returns the last valid key set, or null if no download has succeeded yet. */
  @Nullable Jwks current() {
    return current;
  }

  /** Returns a warning if the last download failed or has no usable key. */
  Optional<String> warning() {
    if (secretFile != null) {
      return secretFile.warning();
    }
    Jwks keys = current;
    if (failure == null && keys != null && keys.isEmpty()) {
      return Optional.of(
          "The key set at "
              + location
              + " has no key that supports "
              + settings.algorithms()
              + ", so all tokens are rejected.");
    }
    String effect =
        keys == null || keys.isEmpty()
            ? "requests with tokens are rejected with status 503"
            : "the last valid key set remains in use";
    return Optional.ofNullable(failure)
        .map(
            reason ->
                "The key set at " + location + " is unavailable, so " + effect + ": " + reason);
  }

  /**
   * Reads the secret file, or starts a download if the keys are due or the last download failed.
   *
   * @return a stage that completes normally when the download finishes or times out
   */
  CompletionStage<Boolean> refresh() {
    if (!settings.hasSecret()) {
      return withTimeout(
          failure == null ? downloads.ifOlderThan(settings.refresh()) : downloads.routine());
    }
    if (secretFile != null && secretFile.poll()) {
      current = Jwks.ofSecrets(secretFile.entries(), settings.algorithms());
    }
    return CompletableFuture.completedFuture(true);
  }

  /**
   * Refreshes the keys for a token whose key is unknown, as far as the download limit allows.
   *
   * @return a stage that completes within the timeout, with true if the issuer has withdrawn the
   *     key, or if the current keys were downloaded after the token first arrived. Only then does a
   *     missing key show that the token is invalid.
   */
  CompletionStage<Boolean> refreshFor(SignedJWT token) {
    long arrival = firstArrival(token);
    BooleanSupplier conclusive = () -> lastSuccess > arrival || hasKey(superseded, token);
    // A stale token still causes routine downloads, because a cache may have hidden its key.
    CompletableFuture<Void> download =
        conclusive.getAsBoolean()
            ? downloads.routine()
            : downloads
                .latest()
                .thenCompose(
                    done ->
                        conclusive.getAsBoolean() || hasKey(current, token)
                            ? CompletableFuture.completedFuture(null)
                            : downloads.urgent());
    return withTimeout(download).thenApply(finished -> conclusive.getAsBoolean());
  }

  private static boolean hasKey(@Nullable Jwks keys, SignedJWT token) {
    return keys != null && keys.hasKeyFor(token.getHeader());
  }

  /** Identifies tokens by signature, since anyone could announce a predictable key ID too early. */
  private synchronized long firstArrival(SignedJWT token) {
    String signature = token.getSignature().toString();
    String fingerprint = signature.substring(0, Math.min(signature.length(), FINGERPRINT_LENGTH));
    long arrival = arrivals.computeIfAbsent(fingerprint, absent -> downloads.count());
    if (arrivals.size() > MAX_REMEMBERED_TOKENS) {
      arrivals.remove(arrivals.keySet().iterator().next());
    }
    return arrival;
  }

  private CompletableFuture<Boolean> withTimeout(CompletableFuture<Void> download) {
    return timers.completeOnTimeout(
        download.thenApply(done -> failure == null), false, settings.timeout());
  }

  private void download(long number) {
    try {
      Jwks previous = current;
      Jwks downloaded = Jwks.of(retriever.download(), settings.algorithms());
      boolean retained = previous != null && downloaded.retainsKeysOf(previous);
      if (previous != null && !retained) {
        superseded = previous;
      }
      // A new set invalidates the cached tokens, and any client can cause a download.
      if (previous == null || !retained || !previous.retainsKeysOf(downloaded)) {
        current = downloaded;
      }
      lastSuccess = number;
      if (failure != null) {
        LOG.info("The key set at {} is available again", location);
      }
      failure = null;
    } catch (IOException | ParseException | KeySourceException | RuntimeException e) {
      failure = SecretValues.redactUrl(String.valueOf(e.getMessage()));
      // Unlike an issuer's outage, a broken file can hide the removal of a key.
      if (current != null && "file".equals(issuer.keys().getScheme())) {
        current = Jwks.EMPTY;
      }
    }
    warning().ifPresent(text -> LOG.warn("{}", text));
  }
}
