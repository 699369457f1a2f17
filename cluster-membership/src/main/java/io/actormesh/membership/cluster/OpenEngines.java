package io.actormesh.membership.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.tls.PeerTrust;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/**
 * The TLS engines of Artery's connections. Artery has no API to reconnect, so these engines are
 * closed to disconnect a node whose CA is no longer trusted. This class is thread-safe.
 */
final class OpenEngines {

  @GuardedBy("this") private final Set<SSLEngine> engines = Collections.newSetFromMap(new WeakHashMap<>());

  synchronized void add(SSLEngine engine) {
    engines.add(engine);
  }

  /**
   * Closes the connections whose peers the trust manager rejects. Artery opens them again, which
   * succeeds if the peer has a new certificate by now.
   */
  void closeUntrusted(X509TrustManager trust) {
    for (SSLEngine engine : snapshot()) {
      if (!PeerTrust.accepts(trust, engine)) {
        engine.closeOutbound();
        try {
          engine.closeInbound();
        } catch (SSLException expected) {
          // The engine is closed, and reports that the peer has not sent close_notify.
        }
      }
    }
  }

  private synchronized List<SSLEngine> snapshot() {
    return List.copyOf(engines);
  }
}
