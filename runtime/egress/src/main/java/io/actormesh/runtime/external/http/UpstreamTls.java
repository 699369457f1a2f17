package io.actormesh.runtime.external.http;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.tls.ClientFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.actormesh.runtime.tls.TlsFileException;
import io.netty.util.NetUtil;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * The client TLS configuration of a service, shared by its upstreams. The server's host name is
 * always verified. New connections use the current certificates. Thread-safe.
 */
public final class UpstreamTls {

  private final Supplier<SSLContext> contexts;
  private final Runnable onUse;
  private final Supplier<List<String>> warnings;

  private UpstreamTls(
      Supplier<SSLContext> contexts, Runnable onUse, Supplier<List<String>> warnings) {
    this.contexts = contexts;
    this.onUse = onUse;
    this.warnings = warnings;
  }

  /**
   * Creates a configuration from a supplier of the current context. It must not block, and must
   * return the same instance until the certificates change, because a change retires all
   * connections.
   */
  public static UpstreamTls of(Supplier<SSLContext> contexts) {
    return new UpstreamTls(contexts, () -> {}, List::of);
  }

  /**
   * Reads the PEM files. They are checked for changes when requests are sent, so there is no
   * background task to stop. Without files, the JVM's default TLS context is used.
   *
   * @param section the configuration section; used in error and log messages
   * @param reloadExecutor the executor that reloads the files
   * @throws MembershipException if a file is invalid
   */
  public static UpstreamTls load(String section, ClientFiles files, Executor reloadExecutor) {
    if (files.files().certificate().isEmpty() && files.files().authorities().isEmpty()) {
      SSLContext context = defaultContext();
      return of(() -> context);
    }
    InstantSource clock = InstantSource.system();
    ReloadingCredentials credentials;
    try {
      credentials =
          ReloadingCredentials.load(
              section, files.files(), ReloadingCredentials.WARN_BEFORE, clock);
    } catch (TlsFileException e) {
      throw new MembershipException(
          section + "." + e.part().key() + ": " + e.problem() + ".", e.fix() + ".");
    }
    AtomicLong lastCheckMillis = new AtomicLong(clock.millis());
    long intervalMillis = files.reloadInterval().toMillis();
    Runnable refreshIfDue =
        () -> {
          long now = clock.millis();
          long before = lastCheckMillis.get();
          if (now - before > intervalMillis && lastCheckMillis.compareAndSet(before, now)) {
            reloadExecutor.execute(credentials::refresh);
          }
        };
    return new UpstreamTls(
        credentials.<SSLContext>derived(Credentials::context), refreshIfDue, credentials::warnings);
  }

  /** Returns warnings about failed reloads and expiring certificates, one sentence each. */
  public List<String> warnings() {
    return warnings.get();
  }

  /** Returns the current context, and starts a reload of the files if one is due. */
  SSLContext context() {
    onUse.run();
    return contexts.get();
  }

  static SSLEngine newEngine(SSLContext context, UpstreamSettings settings) {
    String name = settings.serverName();
    if (name.endsWith(".")) {
      name = name.substring(0, name.length() - 1);
    }
    SSLEngine engine = context.createSSLEngine(name, settings.port());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    if (NetUtil.createByteArrayFromIpAddressString(name) == null) {
      // The JDK omits SNI for a name without a dot unless it is set explicitly.
      parameters.setServerNames(List.of(new SNIHostName(name)));
    }
    parameters.setApplicationProtocols(
        switch (settings.protocol()) {
          case HTTP_1 -> new String[] {"http/1.1"};
          case HTTP_2 -> new String[] {"h2"};
          case NEGOTIATE -> new String[] {"h2", "http/1.1"};
        });
    engine.setSSLParameters(parameters);
    return engine;
  }

  /**
   * Returns whether the server rejected the client certificate. With TLS 1.3, this alert arrives
   * after the client has completed its handshake, but the server has not read the request.
   */
  static boolean isCertificateAlert(Throwable failure) {
    String reason = Connector.reason(failure);
    return reason.contains("Received fatal alert")
        && (reason.contains("certificate") || reason.contains("unknown_ca"));
  }

  private static SSLContext defaultContext() {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException unusable) {
      throw new IllegalStateException("Failed to create the JVM's default TLS context", unusable);
    }
  }
}
