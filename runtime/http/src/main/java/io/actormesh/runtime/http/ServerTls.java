package io.actormesh.runtime.http;

import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLEngine;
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
