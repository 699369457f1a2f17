package io.actormesh.runtime.link;

import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.PeerIdentity;
import io.actormesh.runtime.tls.PeerTrust;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Mutual TLS 1.3 for links. Both sides present a certificate and accept only certificates signed by
 * a trusted CA. Thread-safe.
 */
public final class LinkTls {

  private static final String[] PROTOCOLS = {"TLSv1.3"};
  private static final String[] CIPHERS = {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"};

  private final Function<X509Certificate, PeerIdentity> identify;

  /** The context for new connections. Netty's own builder would add 0.4 s to a node's start. */
  private final Supplier<SSLContext> context;

  private final Supplier<X509TrustManager> trust;

  private LinkTls(
      Supplier<SSLContext> context,
      Supplier<X509TrustManager> trust,
      Function<X509Certificate, PeerIdentity> identify) {
    this.trust = trust;
    this.context = context;
    this.identify = identify;
  }

  /**
   * Creates a configuration whose certificates are reloaded. Connections opened after a reload use
   * the new certificates.
   *
   * @param trust creates the trust manager for each set of credentials
   * @param identify derives the identity of a peer from its certificate
   */
  public static LinkTls reloading(
      ReloadingCredentials credentials,
      Function<Credentials, X509TrustManager> trust,
      Function<X509Certificate, PeerIdentity> identify) {
    return new LinkTls(
        credentials.derived(loaded -> loaded.context(new TrustManager[] {trust.apply(loaded)})),
        credentials.derived(trust),
        identify);
  }

  /** Returns a handler that does not verify the host name, on which no identity depends. */
  SslHandler newClientHandler(String host, int port, long timeoutMillis) {
    SSLEngine engine = context.get().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    return newHandler(engine, timeoutMillis);
  }

  SslHandler newServerHandler(long timeoutMillis) {
    SSLEngine engine = context.get().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return newHandler(engine, timeoutMillis);
  }

  /** Returns whether the current authorities accept the peer of an open connection. */
  boolean trusts(Channel channel) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    return handler != null && PeerTrust.accepts(trust.get(), handler.engine());
  }

  /** Returns the identity of the channel's peer. The TLS handshake must have completed. */
  PeerIdentity peerIdentity(Channel channel) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    try {
      return identify.apply(
          (X509Certificate) handler.engine().getSession().getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException impossible) {
      throw new IllegalStateException("The peer did not present a certificate", impossible);
    }
  }

  private static SslHandler newHandler(SSLEngine engine, long timeoutMillis) {
    engine.setEnabledProtocols(PROTOCOLS);
    engine.setEnabledCipherSuites(CIPHERS);
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
    return handler;
  }
}
