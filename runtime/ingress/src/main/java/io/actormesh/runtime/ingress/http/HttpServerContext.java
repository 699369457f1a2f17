package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.connection.ClientAddresses;
import io.actormesh.runtime.ingress.connection.ClientConnections;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.Materializer;
import org.jspecify.annotations.Nullable;

/**
 * The settings and services that all connections of a server share.
 *
 * @param handler the request handler; called on event loops, so it must not block
 * @param http2 whether HTTP/2 is enabled in addition to HTTP/1.1
 * @param h2cUpgrade whether a cleartext connection may be upgraded to HTTP/2
 * @param tls creates the TLS engine for each connection; null for cleartext
 * @param timeout the maximum time to wait for the handler's response
 * @param clients tracks all connections and closes idle connections
 * @param limits the limits on the request line and headers
 * @param frames the limits on HTTP/2 frames
 * @param sockets the limits on WebSockets
 * @param proxies identifies trusted proxies
 * @param proxyHeaders rejects PROXY protocol headers from untrusted peers
 * @param dates formats the {@code Date} response header
 * @param materializer runs the streams of request and response bodies
 */
public record HttpServerContext(
    Function<HttpRequest, CompletionStage<HttpResponse>> handler,
    boolean http2,
    boolean h2cUpgrade,
    @Nullable Supplier<SSLEngine> tls,
    Duration timeout,
    ClientConnections clients,
    IngressSecurity.Limits limits,
    FrameLimits frames,
    WebSocketLimits sockets,
    ClientAddresses proxies,
    ProxyHeaderRejection proxyHeaders,
    DateHeader dates,
    Materializer materializer) {

  /**
   * Returns the hard limit on the size of the request line and headers. It is far above the
   * configured limits, so that most oversized requests can be parsed and get a response that names
   * the exceeded limit.
   */
  int maxHeadBytes() {
    return frames.headerBlock();
  }

  /** Returns the problem details that are sent to the client for a framing fault. */
  ProblemDetails problem(FramingFault fault) {
    ProblemDetails problem =
        ProblemDetails.of(fault.code(), "Invalid HTTP request: " + fault.text());
    return fault == FramingFault.HEAD_TOO_LARGE
        ? problem.withLimit("ingress.max-header-bytes", limits.headerBytes())
        : problem;
  }

  boolean secure() {
    return tls != null;
  }
}
