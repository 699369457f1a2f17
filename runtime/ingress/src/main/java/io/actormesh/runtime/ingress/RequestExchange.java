package io.actormesh.runtime.ingress;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.ingress.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.auth.AuthenticatedCaller;
import io.actormesh.runtime.ingress.http.RequestLine;
import io.actormesh.runtime.ingress.route.Route;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The state of one HTTP request, from the arrival of its headers until its response.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class RequestExchange {

  public final HttpRequest request;
  public final RequestHead head;
  final long startedNanos;

  /**
   * The trace context of the request, which is propagated to the call and included in the response.
   */
  TraceContext trace;

  /** The collector of the request's access log entry and span, or null if neither is recorded. */
  @Nullable RequestRecord record;

  /**
   * The original request line if the HTTP parser rejected the request and {@link #request} is only
   * a placeholder; otherwise null.
   */
  public @Nullable RequestLine rejectedLine;

  /**
   * The {@code Origin} header of a request that the HTTP parser rejected, or null if there was no
   * such header.
   */
  public @Nullable String rejectedOrigin;

  /** Whether the request holds a permit of the concurrency limiter. */
  boolean admitted;

  /** The matched route, or null if no route has been matched. */
  @Nullable Route<?> route;

  /** The request's message if a response header is computed from it; otherwise null. */
  @Nullable Object message;

  /** Whether the request is passed to the application's Pekko HTTP routes. */
  boolean applicationRoute;

  /** The entity key from the request's path, or null if the route has no key parameter. */
  @Nullable String entityKey;

  /** The observer that records the request's metrics, or null until the route is known. */
  public @Nullable RouteObserver routeObserver;

  /** Converts the reply to a response. If null, the default conversion is used. */
  public @Nullable Function<Object, HttpResponse> responseFactory;

  /** Whether the request body has been read or is being read. */
  public boolean bodyConsumed;

  /** The client's sticky session with the called service, or null if there is no session. */
  @Nullable HttpSession session;

  /**
   * The meter for the bytes that the client exchanges with the service, or null if the service has
   * no byte rate limit.
   */
  public @Nullable CallerBytes callerBytes;

  /** The authenticated identity, or null if the client is anonymous. */
  @Nullable String identity;

  /** The authenticated caller with its roles and scopes, or null if the client is anonymous. */
  @Nullable AuthenticatedCaller caller;

  /**
   * A response that replaces the error response, such as an error event for an {@code EventSource},
   * or null. Metrics and the access log still record the original error.
   */
  @Nullable HttpResponse substitute;

  /**
   * The estimated heap size of the decoded message, or 0 if the body is too small to be charged to
   * the memory budget.
   */
  int messageBytes;

  /** The memory reserved for the request body, or null if no memory has been reserved. */
  volatile @Nullable BodyReservation bodyMemory;

  private boolean bodyOutlivesResponse;

  private final ClientAddresses addresses;

  /** The headers to add to the response regardless of its status, or null if there are none. */
  private @Nullable List<HttpHeader> responseHeaders;

  RequestExchange(
      HttpRequest request, RequestHead head, long startedNanos, ClientAddresses addresses) {
    this.request = request;
    this.head = head;
    this.trace = head.trace();
    this.startedNanos = startedNanos;
    this.addresses = addresses;
  }

  /**
   * Returns whether the request has failed. This includes errors that are sent to an {@code
   * EventSource} with status 200.
   */
  public boolean hasFailed(HttpResponse response) {
    return substitute != null || response.status().isFailure();
  }

  /**
   * Keeps the memory for the request body reserved after the response has started, and returns an
   * action that releases it. Streaming requests run the action when their stream ends.
   */
  public Runnable retainBodyMemory() {
    bodyOutlivesResponse = true;
    return this::releaseBodyMemory;
  }

  void onResponse() {
    if (!bodyOutlivesResponse) {
      releaseBodyMemory();
    }
  }

  private void releaseBodyMemory() {
    BodyReservation reservation = bodyMemory;
    if (reservation != null) {
      reservation.close();
    }
  }

  /** Counts bytes of the request or response body against the client's byte rate limit. */
  public void recordBytes(int count) {
    if (callerBytes != null) {
      callerBytes.charge(count);
    }
  }

  /** Adds a header to the eventual response, regardless of its status. */
  public void addResponseHeader(HttpHeader header) {
    List<HttpHeader> headers = responseHeaders;
    if (headers == null) {
      headers = new ArrayList<>(4);
      responseHeaders = headers;
    }
    headers.add(header);
  }

  List<HttpHeader> responseHeaders() {
    List<HttpHeader> headers = responseHeaders;
    return headers == null ? List.of() : headers;
  }

  /**
   * Returns the key that identifies the client in per-caller limits: a hash of its identity or, if
   * it is anonymous, of its address.
   */
  int flow() {
    return identity == null
        ? clientAddress().map(ClientAddresses::hash).orElse(0)
        : identity.hashCode();
  }

  /**
   * Returns the address of the connected peer if the peer sent forwarding headers but is not a
   * trusted proxy.
   */
  Optional<InetAddress> untrustedProxy() {
    return addresses.untrustedProxy(request);
  }

  /**
   * Returns the client's IP address, taking the forwarding headers of trusted proxies into account,
   * or empty if the connection has no remote address.
   */
  Optional<InetAddress> clientAddress() {
    return addresses.of(request);
  }
}
