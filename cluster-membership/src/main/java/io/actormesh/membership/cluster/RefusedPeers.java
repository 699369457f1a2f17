package io.actormesh.membership.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Logs rejected peer certificates with the reason, at most once per minute for each certificate.
 * This class is thread-safe.
 */
final class RefusedPeers {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(RefusedPeers.class);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  /**
   * The maximum number of tracked certificates. The limit is needed because unauthenticated peers
   * can present arbitrary certificates.
   */
  private static final int MAX_TRACKED = 100;

  private final InstantSource clock;

  @GuardedBy("this") private final Map<String, Instant> lastLoggedAt = new LinkedHashMap<>();

  RefusedPeers(InstantSource clock) {
    this.clock = clock;
  }

  synchronized void report(X509Certificate peer, String reason) {
    String certificateId =
        peer.getSubjectX500Principal() + ", serial number " + peer.getSerialNumber().toString(16);
    Instant now = clock.instant();
    Instant previous = lastLoggedAt.get(certificateId);
    if (previous != null && now.isBefore(previous.plus(LOG_INTERVAL))) {
      return;
    }
    if (lastLoggedAt.size() >= MAX_TRACKED) {
      lastLoggedAt.clear();
    }
    lastLoggedAt.put(certificateId, now);
    LOG.warn("Rejected a node with certificate {}: {}", certificateId, reason);
  }
}
