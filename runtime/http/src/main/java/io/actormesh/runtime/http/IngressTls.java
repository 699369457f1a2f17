package io.actormesh.runtime.http;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.telemetry.CertificateSnapshot;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * Provides TLS engines for HTTP servers. Only TLS 1.2 and 1.3 with forward secrecy and
 * authenticated encryption are enabled. New connections use the most recently loaded certificate,
 * and existing connections are not affected by a reload. Thread-safe.
 */
public final class IngressTls {

  static final String SECTION = "actormesh.ingress.tls";

  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
  private static final String[] CIPHERS = {
    "TLS_AES_128_GCM_SHA256",
    "TLS_AES_256_GCM_SHA384",
    "TLS_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256"
  };

  private final TlsSettings settings;
  private final String[] applicationProtocols;

  /** The default certificate, followed by the certificates that clients select by SNI. */
  private volatile Map<TlsSettings, ReloadingCredentials> credentials = Map.of();

  private final String purpose;
  private final InstantSource clock;
  private final AtomicLong reloads = new AtomicLong();

  private final TrustManager @Nullable [] trust;
  private volatile @Nullable SSLContext context;
  private final boolean requestClientCertificate;

  private IngressTls(
      TlsSettings settings,
      boolean http2,
      String purpose,
      InstantSource clock,
      @Nullable Supplier<List<X509Certificate>> clientAuthorities) {
    this.settings = settings;
    this.applicationProtocols =
        http2 ? new String[] {"h2", "http/1.1", "http/1.0"} : new String[] {"http/1.1", "http/1.0"};
    this.purpose = purpose;
    this.clock = clock;
    this.requestClientCertificate = clientAuthorities != null;
    this.trust =
        clientAuthorities == null
            ? null
            : new TrustManager[] {new DeferredClientTrust(clientAuthorities)};
  }

  /**
   * Replaces the certificates that clients select by SNI.
   *
   * @throws IllegalStateException if a new file is invalid, in which case nothing has changed
   */
  public synchronized void replaceSites(List<TlsSettings> sites) {
    Map<TlsSettings, ReloadingCredentials> next = new LinkedHashMap<>();
    for (TlsSettings each :
        Stream.concat(Stream.of(settings), sites.stream()).distinct().toList()) {
      next.put(each, requireNonNullElseGet(credentials.get(each), () -> read(each)));
    }
    // A new context cannot resume the sessions of the previous one.
    if (!List.copyOf(next.keySet()).equals(List.copyOf(credentials.keySet()))) {
      context = newContext(List.copyOf(next.values()), trust);
      credentials = next;
    }
  }

  private ReloadingCredentials read(TlsSettings site) {
    try {
      var loaded = ReloadingCredentials.load(purpose, files(site), site.warnBefore(), clock);
      loaded.onChange(changed -> onReload());
      return loaded;
    } catch (TlsFileException e) {
      throw new IllegalStateException(e.describe(SECTION), e);
    }
  }

  private synchronized void onReload() {
    context = newContext(List.copyOf(credentials.values()), trust);
  }

  private static SSLContext newContext(
      List<ReloadingCredentials> all, TrustManager @Nullable [] trust) {
    if (all.size() == 1) {
      return all.get(0).current().context(trust);
    }
    try {
      var keys =
          new SniKeyManager(
              all.stream().map(each -> each.current().identity().orElseThrow()).toList());
      SSLContext created = SSLContext.getInstance("TLS");
      created.init(new KeyManager[] {keys}, trust, null);
      return created;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Failed to create a TLS context for several certificates", e);
    }
  }

  /**
   * Validates the certificate and key files before the server is started.
   *
   * @return a list with one error, or an empty list if the files are valid
   */
  static List<Finding> check(TlsSettings settings, InstantSource clock) {
    try {
      var unused = Credentials.read(files(settings), clock.instant());
      return List.of();
    } catch (TlsFileException e) {
      String path = SECTION + "." + e.part().key();
      return List.of(Finding.error(path, "", e.problem(), e.fix()));
    }
  }

  /**
   * Loads the certificate and key files.
   *
   * @param purpose the name of the server that uses the files, for log messages
   * @throws IllegalStateException if the files are invalid. The message includes the fix
   */
  public static IngressTls load(
      String purpose, TlsSettings settings, boolean http2, InstantSource clock) {
    return load(purpose, List.of(settings), http2, clock, null);
  }

  /**
   * Loads the files for a server that requests an optional client certificate, without validating
   * it.
   *
   * @param certificates the default certificate, followed by the certificates that clients select
   *     by SNI
   * @param clientAuthorities the authorities to name in the request, or null to request no
   *     certificate
   */
  public static IngressTls load(
      String purpose,
      List<TlsSettings> certificates,
      boolean http2,
      InstantSource clock,
      @Nullable Supplier<List<X509Certificate>> clientAuthorities) {
    IngressTls tls = new IngressTls(certificates.get(0), http2, purpose, clock, clientAuthorities);
    tls.replaceSites(certificates.subList(1, certificates.size()));
    return tls;
  }

  private static CredentialFiles files(TlsSettings settings) {
    return CredentialFiles.ofServer(settings.certificate(), settings.key());
  }

  /** Creates a server-mode engine for a new connection. */
  public SSLEngine newEngine() {
    return newEngine(requireNonNull(context), requestClientCertificate, applicationProtocols);
  }

  static SSLEngine newEngine(
      SSLContext context, boolean requestClientCertificate, String... applicationProtocols) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setCipherSuites(CIPHERS);
    parameters.setUseCipherSuitesOrder(true);
    parameters.setWantClientAuth(requestClientCertificate);
    parameters.setApplicationProtocols(applicationProtocols);
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** Returns the earliest expiry and the reload status of the current certificates. */
  public CertificateSnapshot snapshot() {
    return new CertificateSnapshot(
        Collections.min(
            credentials.values().stream()
                .map(each -> each.current().expiry().orElseThrow())
                .toList()),
        reloads.get(),
        credentials.values().stream().anyMatch(ReloadingCredentials::isStale));
  }

  /**
   * Returns the warnings about the certificate and key files, or an empty list if there are none.
   */
  public List<NodeWarning> warnings() {
    return credentials.values().stream()
        .flatMap(each -> NodeWarning.ofTls(each.problems()).stream())
        .toList();
  }

  /** Polls the certificate and key files for changes until the actor system terminates. */
  public void watch(ActorSystem<?> system) {
    var unused =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                settings.reloadInterval(),
                settings.reloadInterval(),
                this::refresh,
                system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  /** Counts the reloads here, so that the count does not fall when a site is removed. */
  private void refresh() {
    for (ReloadingCredentials each : credentials.values()) {
      long before = each.reloads();
      each.refresh();
      reloads.addAndGet(each.reloads() - before);
    }
  }
}
