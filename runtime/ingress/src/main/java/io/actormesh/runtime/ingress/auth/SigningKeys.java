package io.actormesh.runtime.ingress.auth;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import io.actormesh.membership.secrets.CredentialFile;
import io.actormesh.membership.secrets.CredentialFileException;
import io.actormesh.membership.secrets.ReloadingFile;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.config.SecretValues;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The signing keys of the token issuer. The Nimbus library downloads and caches the keys, and
 * rate-limits the downloads. The Nimbus API blocks, so it is called on an executor, and event loops
 * only read the last valid key set. Thread-safe.
 */
final class SigningKeys {

  static final String SECTION = "actormesh.ingress.auth.jwt";

  private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);
  private static final JWKSelector ANY_KEY = new JWKSelector(new JWKMatcher.Builder().build());

  /**
   * A selector that matches no key. It forces a reload, because Nimbus downloads the key set again
   * when no cached key matches.
   */
  private static final JWKSelector NO_KEY =
      new JWKSelector(new JWKMatcher.Builder().keySize(1).build());

  private final Jwt settings;
  private final Executor blocking;
  private final String location;
  private final @Nullable ReloadingFile<Jwks> secretFile;
  private final JWKSource<SecurityContext> source;
  private volatile @Nullable Jwks current;
  private volatile @Nullable String failure;
  private CompletableFuture<Boolean> download = CompletableFuture.completedFuture(true);

  SigningKeys(Jwt settings, InstantSource clock, Executor blocking) throws IOException {
    this.settings = settings;
    this.blocking = blocking;
    this.location = SecretValues.redactUrl(settings.keys().toString());
    ReloadingFile.Parser<Jwks> parser =
        file -> Jwks.ofSecrets(settings.secretsOf(file), settings.algorithms());
    this.secretFile =
        settings
            .secretFile()
            .map(file -> new ReloadingFile<>(SECTION + ".secret-file", file, parser))
            .orElse(null);
    this.current =
        secretFile != null
            ? secretFile.read()
            : settings
                .secret()
                .map(secret -> Jwks.ofSecrets(List.of(secret), settings.algorithms()))
                .orElse(null);
    long timeToLive = settings.refresh().toMillis();

    this.source =
        JWKSourceBuilder.create(
                new PublishingSource(settings.keys().toURL(), new JwksRetriever(settings, clock)))
            .cache(timeToLive, Math.min(timeToLive, settings.timeout().toMillis()))
            .refreshAheadCache(false)
            .rateLimited(Math.min(settings.cooldown().toMillis(), timeToLive - 1))
            .build();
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
        current == null
            ? "requests with tokens are rejected with status 503"
            : "the last valid key set remains in use";
    return Optional.ofNullable(failure)
        .map(
            reason ->
                "The key set at " + location + " is unavailable, so " + effect + ": " + reason);
  }

  /**
   * Downloads the keys if the cached keys have expired or the last download failed. This method
   * blocks.
   */
  void refresh() {
    var unused = query(failure == null ? ANY_KEY : NO_KEY);
  }

  /**
   * Downloads the keys unless the download rate limit has been reached. Concurrent callers share
   * one download.
   *
   * @return a stage that completes normally when the download finishes or times out
   */
  synchronized CompletionStage<Boolean> reload() {
    if (download.isDone()) {
      download =
          CompletableFuture.supplyAsync(() -> query(current == null ? ANY_KEY : NO_KEY), blocking);
    }
    return Timers.system().completeOnTimeout(download.copy(), false, settings.timeout());
  }

  private boolean query(JWKSelector selector) {
    try {
      if (secretFile != null) {
        current = secretFile.read();
      } else if (!settings.hasSecret()) {
        source.get(selector, null);
      }
      return true;
    } catch (KeySourceException | CredentialFileException | RuntimeException failedOrRateLimited) {
      return false;
    }
  }

  /**
   * A key source that validates each downloaded key set before Nimbus caches it, and makes a valid
   * set the current set.
   */
  private final class PublishingSource implements JWKSetSource<SecurityContext> {

    private final URL url;
    private final JwksRetriever retriever;

    PublishingSource(URL url, JwksRetriever retriever) {
      this.url = url;
      this.retriever = retriever;
    }

    @Override
    public JWKSet getJWKSet(
        JWKSetCacheRefreshEvaluator evaluator, long nowMillis, SecurityContext context)
        throws KeySourceException {
      try {
        String content = retriever.retrieveResource(url).getContent();
        JWKSet downloaded = Jwks.parse(new CredentialFile(Path.of("jwks"), content).content());
        current = Jwks.of(downloaded, settings.algorithms());
        if (failure != null) {
          LOG.info("The key set at {} is available again", location);
        }
        failure = null;
        warning().ifPresent(text -> LOG.warn("{}", text));
        return downloaded;
      } catch (IOException | ParseException | KeySourceException | RuntimeException e) {
        failure = SecretValues.redactUrl(String.valueOf(e.getMessage()));
        warning().ifPresent(text -> LOG.warn("{}", text));
        throw new KeySourceException(e);
      }
    }

    @Override
    public void close() {}
  }
}
