package io.actormesh.runtime.http;

import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.tls.ReloadingCredentials;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * TLS with certificate reloading for HTTP servers other than the ingress, such as the admin port.
 * Thread-safe.
 */
public final class ServerTls {

  private final IngressTls tls;

  private ServerTls(IngressTls tls) {
    this.tls = tls;
  }

  /**
   * Loads the certificate and key files, and polls them for changes until the actor system
   * terminates.
   *
   * @throws IllegalStateException if the files are invalid
   */
  public static ServerTls start(
      ActorSystem<?> system, NodeSettings.IngressTls files, InstantSource clock) {
    IngressTls tls = IngressTls.load("the admin port", TlsSettings.of(files), false, clock);
    tls.watch(system);
    return new ServerTls(tls);
  }

  /** Returns a factory of server-mode engines for credentials that another component reloads. */
  public static Supplier<SSLEngine> enginesOf(ReloadingCredentials credentials) {
    Supplier<SSLContext> context = credentials.derived(each -> each.context(new TrustManager[0]));
    return () -> IngressTls.newEngine(context.get(), false, "http/1.1", "http/1.0");
  }

  /** Creates a server-mode engine for a new connection. */
  public SSLEngine newEngine() {
    return tls.newEngine();
  }

  /** Returns the expiry time of the certificate that is presented to new connections. */
  public Instant expiry() {
    return tls.snapshot().expiry();
  }

  /**
   * Returns the warnings about the certificate and key files, or an empty list if there are none.
   */
  public List<NodeWarning> warnings() {
    return tls.warnings();
  }
}
