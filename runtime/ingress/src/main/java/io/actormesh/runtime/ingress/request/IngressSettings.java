package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.config.HttpOptions;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.http.TlsSettings;
import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of the ingress.
 *
 * @param listener the address and protocols of the listening port
 * @param requests the request limits
 * @param connections the limits on client connections; when the maximum number is exceeded, the
 *     longest-idle connections are closed
 * @param drain the timing of a graceful shutdown
 * @param stream the settings for streaming operations
 * @param security the authentication settings, access rules and size limits
 * @param api the settings of the API documentation
 * @param http the options for parsing requests and writing responses
 */
public record IngressSettings(
    Listener listener,
    Requests requests,
    ConnectionLimits connections,
    Drain drain,
    StreamSettings stream,
    IngressSecurity security,
    ApiSettings api,
    HttpOptions http) {

  private static final Duration MARGIN = Duration.ofSeconds(5);

  /**
   * The settings of the port that the ingress listens on.
   *
   * @param host the address to bind to
   * @param port the port to bind to, or 0 for an ephemeral port
   * @param http2 whether HTTP/2 is supported in addition to HTTP/1.1
   * @param tls the TLS settings, or empty if TLS is disabled
   * @param certificates the further certificates, which clients select by SNI
   * @param redirectPort the cleartext port that redirects to HTTPS, if any
   */
  public record Listener(
      String host,
      int port,
      boolean http2,
      Optional<TlsSettings> tls,
      List<TlsSettings> certificates,
      OptionalInt redirectPort) {
    public Listener(String host, int port, boolean http2, Optional<TlsSettings> tls) {
      this(host, port, http2, tls, List.of(), OptionalInt.empty());
    }

    public Listener {
      require(port >= 0 && port <= 65_535, "port", port, "0 to 65535");
    }
  }

  /**
   * The limits on requests.
   *
   * @param maxInFlight the maximum number of concurrent requests, or 0 for {@code auto}; further
   *     requests are rejected with status 503
   * @param maxBody the maximum size of a request body, in bytes
   * @param bodyTimeout the longest pause in a request body
   * @param timeout the request timeout of the HTTP server; longer than any call deadline, so that
   *     the deadline expires first and the client gets its more informative error
   * @param maxDeadline the maximum deadline that a client may request
   * @param acceptPriority whether clients may set the priority of their calls; enable this only if
   *     all clients are trusted
   */
  public record Requests(
      int maxInFlight,
      int maxBody,
      Duration bodyTimeout,
      Duration timeout,
      Duration maxDeadline,
      boolean acceptPriority) {
    public Requests {
      require(maxInFlight >= 0, "max-in-flight", maxInFlight, ">= 0");
      require(maxBody >= 1 && maxBody <= 1 << 30, "max-body", maxBody, "1 byte to 1 GiB");
      require(isPositive(bodyTimeout), "body-timeout", bodyTimeout, "> 0");
      require(isPositive(timeout), "request-timeout", timeout, "> 0");
      require(isPositive(maxDeadline), "max-deadline", maxDeadline, "> 0");
    }
  }

  /**
   * The timing of a graceful shutdown.
   *
   * @param quietPeriod the period during which responses ask clients to close their connections,
   *     before the ingress closes the connections itself
   * @param timeout the maximum time to wait for in-flight requests after the quiet period
   */
  public record Drain(Duration quietPeriod, Duration timeout) {
    public Drain {
      require(!quietPeriod.isNegative(), "quiet-period", quietPeriod, ">= 0");
      require(!timeout.isNegative(), "patience", timeout, ">= 0");
    }
  }

  public IngressSettings {
    require(connections.max() >= 1, "max-connections", connections.max(), ">= 1");
    require(
        isPositive(connections.headTimeout()), "head-timeout", connections.headTimeout(), "> 0");
    require(connections.minReadRate() >= 1, "min-read-rate", connections.minReadRate(), ">= 1");
    // A connection must not be closed as idle while it is waiting for a response.
    Duration idle = connections.idleTimeout();
    boolean longer = idle.compareTo(requests.timeout()) > 0;
    require(longer, "idle-timeout", idle, "> request-timeout, " + requests.timeout());
  }

  /**
   * Creates the ingress settings from the settings of a node.
   *
   * @param longestDeadline the longest deadline that any policy sets for an exposed operation
   */
  public static IngressSettings of(NodeSettings node, Duration longestDeadline) {
    NodeSettings.Ingress ingress = node.ingress();
    Duration timeout = ingress.requestTimeout(max(longestDeadline, ingress.maxDeadline()));
    return new IngressSettings(
        new Listener(
            ingress.bindHost(),
            ingress.port().orElse(0),
            ingress.http2(),
            ingress.tls().map(TlsSettings::of),
            ingress.certificates().stream().map(TlsSettings::of).toList(),
            ingress.redirectPort()),
        new Requests(
            ingress.maxInFlight(),
            Math.toIntExact(ingress.maxBody()),
            ingress.bodyTimeout(),
            timeout,
            ingress.maxDeadline(),
            ingress.acceptPriority()),
        new ConnectionLimits(
            ingress.maxConnections(),
            ingress.headTimeout(),
            max(ingress.idleTimeout(), timeout.plus(MARGIN)),
            ingress.minReadRate()),
        new Drain(node.drain().quietPeriod(), node.drain().timeout()),
        StreamSettings.of(node),
        ingress.security(),
        ApiSettings.of(node),
        ingress.http());
  }

  private static Duration max(Duration first, Duration second) {
    return first.compareTo(second) >= 0 ? first : second;
  }

  private static boolean isPositive(Duration duration) {
    return !duration.isNegative() && !duration.isZero();
  }

  private static void require(boolean condition, String name, Object value, String expected) {
    if (!condition) {
      throw new IllegalArgumentException(name + ": " + value + " (expected: " + expected + ")");
    }
  }
}
