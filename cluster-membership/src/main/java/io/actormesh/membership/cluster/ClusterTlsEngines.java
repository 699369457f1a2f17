package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.PeerTrust;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * Creates mutual TLS engines for cluster traffic from the current certificates. Pekko instantiates
 * this class through {@code pekko.remote.artery.ssl.ssl-engine-provider}.
 */
public final class ClusterTlsEngines implements SSLEngineProvider {

  private final String[] protocols;
  private final String[] ciphers;
  private final OpenEngines open = new OpenEngines();

  /** The authorities of the last reload. Only the thread that reloads uses this field. */
  private Set<String> authorities;

  /**
   * The TLS context. It is recreated whenever the certificates change, because resumed sessions
   * skip certificate validation.
   */
  private final Supplier<SSLContext> context;

  public ClusterTlsEngines(ActorSystem system) {
    Config pekko =
        system.settings().config().getConfig("pekko.remote.artery.ssl.rotating-keys-engine");
    this.protocols = new String[] {pekko.getString("protocol")};
    this.ciphers = pekko.getStringList("enabled-algorithms").toArray(String[]::new);
    ClusterTls tls = ClusterTls.of(system);
    this.context =
        tls.credentials().derived(each -> each.context(new TrustManager[] {tls.trust(each)}));
    this.authorities = tls.credentials().current().authorityIds();
    tls.credentials().onChange(this::onReload);
  }

  /** Returns new engines with the trust of the cluster port, or empty if that port is cleartext. */
  public static Optional<SSLEngineProvider> of(ActorSystem system) {
    return system
        .settings()
        .setup()
        .get(TlsSetup.class)
        .map(setup -> new ClusterTlsEngines(system));
  }

  private void onReload(Credentials next) {
    if (!next.authorityIds().containsAll(authorities)) {
      open.closeUntrusted(PeerTrust.of(next, peer -> Optional.empty(), (peer, reason) -> {}));
    }
    authorities = next.authorityIds();
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    SSLEngine engine = engine(host, port);
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    SSLEngine engine = engine(host, port);
    engine.setUseClientMode(true);
    return engine;
  }

  private SSLEngine engine(String host, int port) {
    SSLEngine engine = context.get().createSSLEngine(host, port);
    engine.setEnabledProtocols(protocols);
    engine.setEnabledCipherSuites(ciphers);
    open.add(engine);
    return engine;
  }

  /** Accepts the session, because the handshake has already validated the peer. */
  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return Option.empty();
  }

  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return Option.empty();
  }
}
