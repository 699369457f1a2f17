package io.actormesh.membership.tls;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads certificates and keys when their files change, and keeps the last valid ones. Files that
 * change are read again; if they cannot be used, what was loaded before stays in force, and the log
 * and {@link #warnings} say why. Thread-safe.
 */
public final class ReloadingCredentials {

  private static final Logger LOG = LoggerFactory.getLogger(ReloadingCredentials.class);
  private static final Duration BETWEEN_WARNINGS = Duration.ofDays(1);

  /** How early expiry is warned of where there is no setting for it. */
  public static final Duration WARN_BEFORE = Duration.ofDays(14);

  private final String use;
  private final CredentialFiles files;
  private final Duration warnBefore;
  private final InstantSource clock;
  private final List<Consumer<Credentials>> listeners = new CopyOnWriteArrayList<>();
  private volatile Credentials current;
  private final AtomicLong reloads = new AtomicLong();

  /** Why the files as they are now cannot be used. */
  private volatile @Nullable String trouble;

  /** What the files held when they were last read, usable or not. */
  private String seen;

  /** What they held at the last look: two files that are replaced are given until the next. */
  private String changing;

  private @Nullable Instant warned;

  private ReloadingCredentials(
      String use,
      CredentialFiles files,
      Duration warnBefore,
      InstantSource clock,
      String seen,
      Credentials current) {
    this.use = use;
    this.files = files;
    this.warnBefore = warnBefore;
    this.clock = clock;
    this.seen = seen;
    this.changing = seen;
    this.current = current;
  }

  /**
   * Loads the files.
   *
   * @param use what they are for, such as {@code ingress}; for the log
   * @param warnBefore how long before the certificate expires the log and the warnings say so
   * @throws TlsFileException if they cannot be used
   */
  public static ReloadingCredentials load(
      String use, CredentialFiles files, Duration warnBefore, InstantSource clock)
      throws TlsFileException {
    String seen = files.digest();
    Credentials first = Credentials.read(files, clock.instant());
    ReloadingCredentials loaded =
        new ReloadingCredentials(use, files, warnBefore, clock, seen, first);
    loaded.warnOfExpiry();
    return loaded;
  }

  /** For connections made from now on. */
  public Credentials current() {
    return current;
  }

  /** Tells of each change, in turn, on the thread that looks at the files. */
  public void onChange(Consumer<Credentials> listener) {
    listeners.add(listener);
  }

  /**
   * What is made of the credentials, such as a TLS context: made now, and anew with each change.
   *
   * @return the latest one
   */
  public synchronized <T> Supplier<T> derived(Function<Credentials, T> make) {
    AtomicReference<T> latest = new AtomicReference<>(make.apply(current));
    onChange(next -> latest.set(make.apply(next)));
    return latest::get;
  }

  /** How often other credentials have been loaded since the start. */
  public long reloads() {
    return reloads.get();
  }

  /** Whether the files have changed to something that cannot be used. */
  public boolean stale() {
    return trouble != null;
  }

  /** What an operator should know, a sentence each; nothing if all is well. */
  public List<String> warnings() {
    List<String> all = new ArrayList<>();
    String unusable = trouble;
    if (unusable != null) {
      all.add(
          "What was loaded before for "
              + use
              + " stays in use"
              + current.expiry().map(expiry -> " (until " + expiry + ")").orElse("")
              + ", because "
              + unusable
              + ".");
    }
    all.addAll(expiring());
    return all;
  }

  /** Looks at the files again and again, until the system ends. */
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
   * Looks whether the files have changed, and takes what they hold if it is the same at two looks
   * and can be used. Reads files: not for threads that must not block.
   */
  public synchronized void refresh() {
    String now = files.digest();
    boolean settled = now.equals(changing);
    changing = now;
    // What is not valid yet becomes so without a change of the files.
    if (settled && (!now.equals(seen) || stale())) {
      seen = now;
      reload();
    }
    warnOfExpiry();
  }

  private void reload() {
    try {
      Credentials next = Credentials.read(files, clock.instant());
      current = next;
      LOG.info(
          "New connections of {} use the files' new content{}",
          use,
          next.expiry().map(expiry -> ", a certificate that expires at " + expiry).orElse(""));
      listeners.forEach(listener -> tell(listener, next));
      // Last, so that what is counted is in force.
      trouble = null;
      reloads.incrementAndGet();
    } catch (TlsFileException unusable) {
      if (!unusable.problem().equals(trouble)) {
        LOG.error(
            "What was loaded before for {} stays in use, because {}. {}.",
            use,
            unusable.problem(),
            unusable.fix());
      }
      trouble = unusable.problem();
    }
  }

  private void tell(Consumer<Credentials> listener, Credentials next) {
    try {
      listener.accept(next);
    } catch (RuntimeException failed) {
      LOG.error("New credentials of {} could not be put to use everywhere", use, failed);
    }
  }

  private void warnOfExpiry() {
    List<String> expiring = expiring();
    Instant now = clock.instant();
    Instant before = warned;
    if (!expiring.isEmpty() && (before == null || now.isAfter(before.plus(BETWEEN_WARNINGS)))) {
      warned = now;
      expiring.forEach(
          each -> LOG.warn("{} Replace the file: it is loaded without a restart.", each));
    }
  }

  private List<String> expiring() {
    List<String> all = new ArrayList<>();
    Credentials now = current;
    now.identity()
        .filter(identity -> identity.chain().stream().anyMatch(this::expiresSoon))
        .map(TlsIdentity::expiry)
        .ifPresent(
            expiry ->
                all.add(
                    "The certificate "
                        + files.certificate().get()
                        + " expires at "
                        + expiry
                        + "."));
    lastAuthority(now)
        .filter(this::expiresSoon)
        .map(authority -> authority.getNotAfter().toInstant())
        .ifPresent(
            expiry ->
                all.add(
                    "The last authority in "
                        + files.authorities().get()
                        + " expires at "
                        + expiry
                        + "."));
    return all;
  }

  /**
   * Issuers of short-lived certificates renew them after half or two thirds of their lifetime, so
   * only the last fifth shows that a renewal has failed.
   */
  private boolean expiresSoon(X509Certificate certificate) {
    Instant expiry = certificate.getNotAfter().toInstant();
    Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), expiry);
    boolean shortLived = warnBefore.compareTo(lifetime.dividedBy(2)) > 0;
    Duration lead = shortLived ? lifetime.dividedBy(5) : warnBefore;
    return clock.instant().isAfter(expiry.minus(lead));
  }

  private static Optional<X509Certificate> lastAuthority(Credentials credentials) {
    return credentials.authorities().stream()
        .max(Comparator.comparing(X509Certificate::getNotAfter));
  }
}
