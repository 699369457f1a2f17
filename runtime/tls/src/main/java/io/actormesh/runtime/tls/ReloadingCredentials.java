package io.actormesh.runtime.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Dispatchers;
import org.jspecify.annotations.Nullable;

/**
 * Reloads certificates and keys when their files change. If the changed files are invalid, the
 * previously loaded credentials remain in use, and the cause is logged and reported by {@link
 * #warnings}. This class is thread-safe.
 */
public final class ReloadingCredentials {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ReloadingCredentials.class);
  private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

  /** The default period before a certificate's expiry during which a warning is issued. */
  public static final Duration WARN_BEFORE = Duration.ofDays(14);

  private final String purpose;
  private final CredentialSource source;
  private final Duration warnBefore;
  private final InstantSource clock;
  private final List<Consumer<Credentials>> listeners = new CopyOnWriteArrayList<>();
  private volatile Credentials current;
  private final AtomicLong reloads = new AtomicLong();

  /** The reason why the current files are invalid, or null if they are valid. */
  private volatile @Nullable String reloadError;

  /** The problem of a part of the files that the current credentials lack, or null. */
  private volatile @Nullable String skippedPart;

  /** The digest of the files at the last load attempt, whether or not it succeeded. */
  @GuardedBy("this") private String loadedDigest;

  /**
   * The digest of the files at the last poll. A change is loaded only after two polls see the same
   * digest, which leaves time to replace both the certificate and the key.
   */
  @GuardedBy("this") private String polledDigest;

  @GuardedBy("this") private @Nullable Instant lastWarnedAt;

  private ReloadingCredentials(
      String purpose,
      CredentialSource source,
      Duration warnBefore,
      InstantSource clock,
      String loadedDigest,
      Credentials current) {
    this.purpose = purpose;
    this.source = source;
    this.warnBefore = warnBefore;
    this.clock = clock;
    this.loadedDigest = loadedDigest;
    this.polledDigest = loadedDigest;
    this.current = current;
  }

  /**
   * Loads the files.
   *
   * @param purpose the purpose of the credentials, such as {@code ingress}; used in log messages
   * @param warnBefore how long before a certificate expires a warning is logged and reported
   * @throws TlsFileException if a file is invalid
   */
  public static ReloadingCredentials load(
      String purpose, CredentialSource source, Duration warnBefore, InstantSource clock)
      throws TlsFileException {
    String loadedDigest = source.digest();
    Credentials first = source.read(clock.instant());
    ReloadingCredentials loaded =
        new ReloadingCredentials(purpose, source, warnBefore, clock, loadedDigest, first);
    loaded.warnOfExpiry();
    return loaded;
  }

  /** Returns the credentials to use for new connections. */
  public Credentials current() {
    return current;
  }

  /**
   * Registers a listener for reloaded credentials. Listeners are invoked sequentially on the thread
   * that polls the files.
   */
  public void onChange(Consumer<Credentials> listener) {
    listeners.add(listener);
  }

  /**
   * Derives a value, such as a TLS context, from the credentials. The value is computed immediately
   * and again after each reload.
   *
   * @return a supplier of the latest value
   */
  public synchronized <T> Supplier<T> derived(Function<Credentials, T> factory) {
    AtomicReference<T> latest = new AtomicReference<>(factory.apply(current));
    onChange(next -> latest.set(factory.apply(next)));
    return latest::get;
  }

  /** Returns the number of successful reloads since startup. */
  public long reloads() {
    return reloads.get();
  }

  /** Returns whether the files have changed but could not be loaded. */
  public boolean isStale() {
    return reloadError != null;
  }

  /** Returns warnings about failed reloads and expiring certificates, one sentence each. */
  public List<String> warnings() {
    return problems().stream().map(TlsWarning::text).toList();
  }

  /** Returns the {@link #warnings} with the certificates that they concern. */
  public List<TlsWarning> problems() {
    List<TlsWarning> all = new ArrayList<>();
    String error = reloadError;
    if (error != null) {
      all.add(
          new TlsWarning(
              "Failed to reload the TLS files for "
                  + purpose
                  + ": "
                  + error
                  + ". The previous credentials remain in use"
                  + source
                      .certificate()
                      .flatMap(file -> current.expiry())
                      .map(expiry -> " (valid until " + expiry + ")")
                      .orElse("")
                  + ".",
              null,
              false));
    }
    String skipped = skippedPart;
    if (skipped != null) {
      all.add(new TlsWarning(describeSkipped(skipped), null, false));
    }
    all.addAll(expiryWarnings());
    return all;
  }

  private String describeSkipped(String problem) {
    return "A part of the credentials for " + purpose + " is ignored: " + problem + ".";
  }

  /** Polls the files at the given interval until the actor system terminates. */
  public void watch(ActorSystem system, Duration interval) {
    var unused =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                interval,
                interval,
                this::refresh,
                system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()));
  }

  /**
   * Polls the files and reloads them if they have changed, are valid, and had the same content at
   * the previous poll. This method performs blocking I/O.
   */
  public synchronized void refresh() {
    String digest = source.digest();
    boolean stable = digest.equals(polledDigest);
    polledDigest = digest;
    // Retry invalid files even if they are unchanged, because a certificate that is not yet valid
    // becomes valid over time.
    if (stable && (!digest.equals(loadedDigest) || isStale())) {
      loadedDigest = digest;
      reload();
    }
    warnOfExpiry();
  }

  private void reload() {
    try {
      Credentials next = source.read(clock.instant());
      current = next;
      LOG.info(
          "Reloaded the TLS files for {}; new connections use the new credentials{}",
          purpose,
          source
              .certificate()
              .flatMap(file -> next.expiry())
              .map(expiry -> ", with a certificate that expires at " + expiry)
              .orElse(""));
      listeners.forEach(listener -> notifyListener(listener, next));
      Optional<String> skipped = source.skippedPart();
      skipped.ifPresent(problem -> LOG.warn("{}", describeSkipped(problem)));
      skippedPart = skipped.orElse(null);
      // Update these fields last, so that a reload is counted only after it has taken effect.
      reloadError = null;
      reloads.incrementAndGet();
    } catch (TlsFileException e) {
      if (!e.problem().equals(reloadError)) {
        LOG.error(
            "Failed to reload the TLS files for {}: {}. The previous credentials remain in use."
                + " {}.",
            purpose,
            e.problem(),
            e.fix());
      }
      reloadError = e.problem();
    }
  }

  private void notifyListener(Consumer<Credentials> listener, Credentials next) {
    try {
      listener.accept(next);
    } catch (RuntimeException e) {
      LOG.error("A listener failed to apply the new TLS credentials for {}", purpose, e);
    }
  }

  private synchronized void warnOfExpiry() {
    List<TlsWarning> expiryWarnings = expiryWarnings();
    Instant now = clock.instant();
    Instant before = lastWarnedAt;
    if (!expiryWarnings.isEmpty()
        && (before == null || now.isAfter(before.plus(WARNING_INTERVAL)))) {
      lastWarnedAt = now;
      expiryWarnings.forEach(
          each -> LOG.warn("{} Replace the file; it is reloaded without a restart.", each.text()));
    }
  }

  private List<TlsWarning> expiryWarnings() {
    List<TlsWarning> all = new ArrayList<>();
    Credentials credentials = current;
    credentials
        .identity()
        .filter(identity -> identity.chain().stream().anyMatch(this::expiresSoon))
        .map(TlsIdentity::expiry)
        .ifPresent(
            expiry ->
                all.add(
                    new TlsWarning(
                        "The certificate "
                            + source.certificate().get()
                            + " expires at "
                            + expiry
                            + ".",
                        expiry,
                        false)));
    longestLivedAuthority(credentials)
        .filter(this::expiresSoon)
        .map(authority -> authority.getNotAfter().toInstant())
        .ifPresent(
            expiry ->
                all.add(
                    new TlsWarning(
                        "The longest-lived CA certificate in "
                            + source.authorities().get()
                            + " expires at "
                            + expiry
                            + ".",
                        expiry,
                        true)));
    return all;
  }

  /**
   * Returns whether a certificate is close to expiry. A short-lived certificate is normally renewed
   * after one half to two thirds of its lifetime, so it counts as close to expiry only in the last
   * fifth, when renewal has evidently failed.
   */
  private boolean expiresSoon(X509Certificate certificate) {
    Instant expiry = certificate.getNotAfter().toInstant();
    Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), expiry);
    boolean shortLived = warnBefore.compareTo(lifetime.dividedBy(2)) > 0;
    Duration warningPeriod = shortLived ? lifetime.dividedBy(5) : warnBefore;
    return clock.instant().isAfter(expiry.minus(warningPeriod));
  }

  private static Optional<X509Certificate> longestLivedAuthority(Credentials credentials) {
    return credentials.authorities().stream()
        .max(Comparator.comparing(X509Certificate::getNotAfter));
  }
}
