package io.actormesh.runtime.link;

import io.actormesh.membership.tls.Credentials;
import io.actormesh.membership.tls.PeerIdentity;
import io.actormesh.membership.tls.ReloadingCredentials;
import io.actormesh.membership.tls.TlsIdentity;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;

/**
 * Mutual TLS 1.3 for links. Both sides present a certificate and accept only certificates signed by
 * a trusted CA. Thread-safe.
 */
public final class LinkTls {

  private static final String PROTOCOL = "TLSv1.3";

  private final Function<X509Certificate, PeerIdentity> identify;
  private final Supplier<Contexts> contexts;

  /** The client and server TLS contexts for new connections. */
  private record Contexts(SslContext client, SslContext server) {}

  private LinkTls(Supplier<Contexts> contexts, Function<X509Certificate, PeerIdentity> identify) {
    this.contexts = contexts;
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
      Function<Credentials, TrustManager> trust,
      Function<X509Certificate, PeerIdentity> identify) {
    return new LinkTls(
        credentials.derived(loaded -> contexts(loaded, trust.apply(loaded))), identify);
  }

  SslHandler newClientHandler(Channel channel, String host, int port, long timeoutMillis) {
    return withHandshakeTimeout(
        contexts.get().client().newHandler(channel.alloc(), host, port), timeoutMillis);
  }

  SslHandler newServerHandler(Channel channel, long timeoutMillis) {
    return withHandshakeTimeout(contexts.get().server().newHandler(channel.alloc()), timeoutMillis);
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

  private static SslHandler withHandshakeTimeout(SslHandler handler, long timeoutMillis) {
    handler.setHandshakeTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
    return handler;
  }

  private static Contexts contexts(Credentials credentials, TrustManager trust) {
    TlsIdentity identity = credentials.identity().orElseThrow();
    X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
    try {
      return new Contexts(
          SslContextBuilder.forClient()
              .keyManager(identity.key(), chain)
              .trustManager(trust)
              .protocols(PROTOCOL)
              // The trust manager checks the peer's identity, which does not depend on its host
              // name.
              .endpointIdentificationAlgorithm(null)
              .build(),
          SslContextBuilder.forServer(identity.key(), chain)
              .trustManager(trust)
              .protocols(PROTOCOL)
              .clientAuth(ClientAuth.REQUIRE)
              .build());
    } catch (SSLException impossible) {
      throw new IllegalStateException(
          "Failed to create a TLS context in this Java runtime", impossible);
    }
  }
}
