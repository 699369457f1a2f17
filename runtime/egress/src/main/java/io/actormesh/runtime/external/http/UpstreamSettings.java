package io.actormesh.runtime.external.http;

import io.netty.util.NetUtil;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The address and the connection settings of an upstream.
 *
 * @param host the IP address (without brackets) or host name to connect to
 * @param tls the TLS configuration, or null for cleartext
 * @param serverName the name that is sent with SNI and that the server's certificate must match
 * @param connectTimeout the timeout for name resolution, the TCP, proxy and TLS handshakes and the
 *     HTTP/2 preface together
 * @param maxConnections the maximum number of connections per event loop. At most as many requests
 *     wait for a connection after this limit has been reached
 */
public record UpstreamSettings(
    String host,
    int port,
    HttpProtocol protocol,
    @Nullable UpstreamTls tls,
    String serverName,
    Duration connectTimeout,
    int maxConnections) {

  private static final int MAX_CONNECTIONS = 1024;

  public UpstreamSettings {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port: " + port + " (expected: 1 to 65535)");
    }
    if (maxConnections < 1) {
      throw new IllegalArgumentException("maxConnections: " + maxConnections + " (expected: >= 1)");
    }
  }

  /** Creates settings that use the host as the server name and allow 1,024 connections. */
  public UpstreamSettings(
      String host,
      int port,
      HttpProtocol protocol,
      @Nullable UpstreamTls tls,
      Duration connectTimeout) {
    this(host, port, protocol, tls, host, connectTimeout, MAX_CONNECTIONS);
  }

  /** Returns the host and port as text. */
  public String address() {
    return bracketed(host) + ':' + port;
  }

  /** Returns the default value of the {@code Host} header, which omits a default port. */
  public String authority() {
    return port == (tls == null ? 80 : 443)
        ? bracketed(serverName)
        : bracketed(serverName) + ':' + port;
  }

  private static String bracketed(String name) {
    return NetUtil.isValidIpV6Address(name) && !name.startsWith("[") ? '[' + name + ']' : name;
  }
}
