package io.actormesh.runtime.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * One host and one match of an element of {@code actormesh.ingress.proxy}.
 *
 * @param key the configuration path of the route's path or gRPC service; used in messages
 * @param label the route's name in metrics and logs, such as {@code /billing/*}
 * @param host the lowercase host name, which may start with {@code *.}, or empty for all hosts
 * @param preserveHost whether the client's {@code Host} header is forwarded
 * @param verifyAuthorization whether the ingress authenticates the {@code Authorization} header
 * @param timeout the maximum time from the end of the request to the response headers, if
 *     configured
 * @param idleTimeout the maximum time for which a stream may transfer no data, if configured
 * @param maxBody the maximum size of a request body, in bytes
 * @param cors the settings that replace those of the ingress, if any
 * @param clients the address ranges that may use the route, or an empty list for all
 * @hidden
 */
@ApiStatus.Internal
public record ProxyRouteSettings(
    String key,
    String label,
    String host,
    RequestMatch match,
    List<RouteBackend> backends,
    boolean preserveHost,
    boolean verifyAuthorization,
    Optional<Duration> timeout,
    Optional<Duration> idleTimeout,
    long maxBody,
    Optional<IngressSecurity.Cors> cors,
    List<String> clients) {

  /** Returns whether the route matches gRPC requests instead of other HTTP requests. */
  public boolean grpc() {
    return match.kind() == RequestMatch.Kind.GRPC;
  }

  /** Returns whether the route matches several gRPC services. */
  public boolean isGrpcPattern() {
    return grpc() && match.path().endsWith("*");
  }

  /** Returns the names of the external services that receive the route's requests. */
  public List<String> services() {
    return backends.stream().map(RouteBackend::service).filter(name -> !name.isEmpty()).toList();
  }
}
