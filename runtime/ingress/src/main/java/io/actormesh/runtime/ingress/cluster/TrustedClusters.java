package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.tls.CertificateNames;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.PeerTrust;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** Identifies a remote cluster by the client certificate of a TLS session. Thread-safe. */
final class TrustedClusters {

  private static final String SESSION_KEY = Verdict.class.getName();

  /** The time after which a session's certificate is validated again, which detects its expiry. */
  private static final Duration REVALIDATE_AFTER = Duration.ofSeconds(10);

  private record Trust(
      RemoteClusterSettings cluster, ReloadingCredentials files, Supplier<PeerTrust> manager) {}

  private record Verdict(List<RemoteClusterSettings> clusters, String problem, long atNanos) {}

  private final List<Trust> trusted = new ArrayList<>();
  private final Ticker ticker;

  TrustedClusters(List<RemoteClusterSettings> clusters, InstantSource clock, Ticker ticker) {
    this.ticker = ticker;
    for (RemoteClusterSettings cluster : clusters) {
      try {
        ReloadingCredentials files =
            ReloadingCredentials.load(
                cluster.section(),
                CredentialFiles.ofClient(cluster.clientAuthorities().orElseThrow()),
                ReloadingCredentials.WARN_BEFORE,
                clock);
        trusted.add(
            new Trust(
                cluster,
                files,
                files.derived(
                    loaded ->
                        PeerTrust.of(loaded, peer -> Optional.empty(), (peer, reason) -> {}))));
      } catch (TlsFileException e) {
        throw new IllegalStateException(e.describe(cluster.section()), e);
      }
    }
  }

  void watch(ActorSystem<?> system) {
    trusted.forEach(
        trust ->
            trust.files().watch(system.classicSystem(), trust.cluster().tls().reloadInterval()));
  }

  List<X509Certificate> authorities() {
    return trusted.stream()
        .flatMap(trust -> trust.files().current().authorities().stream())
        .distinct()
        .toList();
  }

  Map<String, Supplier<Optional<Instant>>> authorityExpiries() {
    return trusted.stream()
        .collect(
            Collectors.toMap(
                trust -> trust.cluster().name() + " client CA",
                trust -> () -> trust.files().current().authorityExpiry()));
  }

  List<NodeWarning> warnings() {
    return trusted.stream()
        .flatMap(trust -> NodeWarning.ofTls(trust.files().problems()).stream())
        .toList();
  }

  /**
   * Returns the cluster to which the client belongs.
   *
   * @throws InvalidRequestException unless the certificate identifies exactly one cluster
   */
  RemoteClusterSettings identify(@Nullable SSLSession session) {
    long now = ticker.nowNanos();
    Verdict verdict = session == null ? null : (Verdict) session.getValue(SESSION_KEY);
    if (verdict == null || now - verdict.atNanos() > REVALIDATE_AFTER.toNanos()) {
      verdict = validate(chain(session), now);
      if (session != null) {
        session.putValue(SESSION_KEY, verdict);
      }
    }
    if (verdict.clusters().size() != 1) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.FORBIDDEN,
                  "The client is not a trusted remote cluster: "
                      + verdict.problem()
                      + " (see actormesh.remote-clusters in the receiving cluster).")
              .withFix(
                  "Check the calling cluster's certificate and its entry in actormesh.remote-clusters."));
    }
    return verdict.clusters().get(0);
  }

  private Verdict validate(X509Certificate[] chain, long now) {
    if (chain.length == 0) {
      return new Verdict(List.of(), "it presented no client certificate from a trusted CA", now);
    }
    Set<String> names = CertificateNames.identifying(chain[0]);
    List<RemoteClusterSettings> matches =
        trusted.stream()
            .filter(trust -> names.contains(trust.cluster().clientName()) && isValid(trust, chain))
            .map(Trust::cluster)
            .toList();
    // The message does not reveal which names are trusted.
    String problem =
        matches.isEmpty()
            ? "its certificate "
                + names
                + " has expired, is not valid for client authentication, or matches no client-name"
                + " and client-authority-file"
            : "its certificate " + names + " matches the client-name of more than one cluster";
    return new Verdict(matches, problem, now);
  }

  private static boolean isValid(Trust trust, X509Certificate[] chain) {
    try {
      trust.manager().get().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      return true;
    } catch (CertificateException invalid) {
      return false;
    }
  }

  private static X509Certificate[] chain(@Nullable SSLSession session) {
    try {
      return session == null
          ? new X509Certificate[0]
          : Arrays.stream(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
    } catch (SSLPeerUnverifiedException noCertificate) {
      return new X509Certificate[0];
    }
  }
}
