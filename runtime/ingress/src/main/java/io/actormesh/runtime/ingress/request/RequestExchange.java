package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.auth.AuthenticatedCaller;
import io.actormesh.runtime.auth.GuardedCall;
import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.CallReport;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.context.OutsideRequest;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.connection.ClientAddresses;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.connection.RequestSource;
import io.actormesh.runtime.ingress.http.RequestLine;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.limit.HttpResource;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The state of one HTTP request, from the arrival of its headers until its response. */
public final class RequestExchange implements Claimant {

  /** The request, without the headers that routes must not trust. */
  public HttpRequest request;

  public final RequestSource source;
  public final RequestHead head;
  public final long startedNanos;

  /**
   * The trace context of the request, which is propagated to the call and included in the response.
   */
  public TraceContext trace;

  /** The collector of the request's access log entry and span, or null if neither is recorded. */
  public @Nullable RequestRecord record;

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

  /** The request's share of {@code ingress.max-in-flight}, or null if it holds no permit. */
  public @Nullable Share permit;

  /** Whether {@code ingress.max-in-flight} has rejected the request. */
  boolean overLimit;

  /** The matched route. */
  public IngressRoute route = IngressRoute.NONE;

  /** The request's message if a response header is computed from it; otherwise null. */
  public @Nullable Object message;

  /** The name of the calling cluster, or null. */
  @Nullable String cluster;

  /** The problem that is reported to a gRPC client, or null if the request has not failed. */
  volatile @Nullable ProblemDetails grpcProblem;

  /** The status of a gRPC call, or null if it is not known yet. */
  volatile @Nullable GrpcStatus grpcStatus;

  /** The entity key from the request's path, or null if the route has no key parameter. */
  public @Nullable String entityKey;

  /** The client's idempotency key, or null if it sent none or the operation is not deduplicated. */
  @Nullable String idempotencyKey;

  /** The report of the call, or null if nothing reads it. */
  @Nullable CallReport report;

  /** The observer that records the request's metrics, or null until the route is known. */
  public @Nullable RouteObserver routeObserver;

  /** Converts the reply to a response. If null, the default conversion is used. */
  public @Nullable Function<Object, HttpResponse> responseFactory;

  /** Whether the request body has been read or is being read. */
  public boolean bodyConsumed;

  /** Whether the response has passed {@link ConditionalResponses}. */
  boolean conditionsEvaluated;

  /**
   * The deadline of the call that reads the body as a stream, or zero. The client may pause for
   * this time if it exceeds {@code body-timeout}.
   */
  public Duration uploadDeadline = Duration.ZERO;

  /** The client's sticky session with the called service, or null if there is no session. */
  public @Nullable HttpSession session;

  /**
   * The meter for the bytes that the client exchanges with the service, or null if the service has
   * no byte rate limit.
   */
  public @Nullable CallerBytes callerBytes;

  /** The authenticated identity, or null if the client is anonymous. */
  public @Nullable String identity;

  /** The authenticated caller with its roles and scopes, or null if the client is anonymous. */
  public @Nullable AuthenticatedCaller caller;

  /** Whether the client may use the routes that no access rule names without credentials. */
  public boolean admitsAnonymous;

  /**
   * The {@code WWW-Authenticate} values for an admitted anonymous client whose call is denied
   * later. The list is empty if the client has authenticated, or has no way to do so.
   */
  public List<String> challenges = List.of();

  /** The time since the epoch at which the client's token expires, including the clock skew. */
  public long expiresAtMillis = Long.MAX_VALUE;

  /** Whether the application's authenticator has identified the caller. */
  public boolean identifiedByApplication;

  /** The call of a stream, on whose message the access rules may depend, or null. */
  public volatile @Nullable GuardedCall streamCall;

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

  /** Deletes the uploaded files, or null if there are none. */
  private volatile @Nullable Runnable releaseFiles;

  private volatile boolean bodyReleased;

  /** The cached hash of the client's address, or 0 if it has not been computed. */
  private int addressHash;

  private final @Nullable RequestClient client;

  /** The headers to add to the response regardless of its status, or null if there are none. */
  private @Nullable List<HttpHeader> responseHeaders;

  public RequestExchange(RequestSource source, RequestHead head, long startedNanos) {
    this.request = source.request();
    this.head = head;
    this.trace = head.trace();
    this.startedNanos = startedNanos;
    this.source = source;
    this.client = request.getAttribute(RequestClient.KEY).orElse(null);
  }

  /** Returns whether this is a gRPC request, whose failures are reported as gRPC statuses. */
  public boolean isGrpc() {
    return client != null && client.isGrpc();
  }

  @Override
  public Object serviceHolder() {
    String service = service();
    return service.isEmpty()
        ? Objects.requireNonNullElse(routeLabel(), IngressObserver.NO_ROUTE)
        : service;
  }

  @Override
  public Object operationHolder() {
    if (route.namesOperation() || isGrpc()) {
      return operation();
    }
    return HttpResource.of(operation().isEmpty() ? request.method().value() : operation(), path());
  }

  @Override
  public Object keyOrCaller() {
    return entityKey == null ? Integer.valueOf(flow()) : entityKey;
  }

  /** Returns the request's permit, which the caller must release, or null if it holds none. */
  public @Nullable Share takePermit() {
    Share taken = permit;
    permit = null;
    return taken;
  }

  /** Returns the caller to which access rules apply, which may be anonymous. */
  public AuthenticatedCaller effectiveCaller() {
    return caller == null ? anonymousCaller() : caller;
  }

  /** Returns the caller that the client is without credentials. */
  public AuthenticatedCaller anonymousCaller() {
    return admitsAnonymous ? AuthenticatedCaller.ADMITTED_ANONYMOUS : AuthenticatedCaller.ANONYMOUS;
  }

  /** Returns the client of the request. */
  public RequestClient client() {
    return requireNonNull(client);
  }

  /** Returns the path of the request's URI, without rendering it again. */
  public String path() {
    String parsed = client == null ? null : client.path();
    return parsed == null ? request.getUri().getPathString() : parsed;
  }

  /** Returns the label of the matched route, or null if no route has been matched. */
  @Nullable String routeLabel() {
    return route.label();
  }

  /** Returns the name of the called service, or an empty string. */
  String service() {
    return route.service();
  }

  /** Returns the name of the called operation, or an empty string. */
  String operation() {
    return route.operation();
  }

  /**
   * Returns the options for the request's call.
   *
   * @param baggageNames the names of the headers to propagate
   */
  public CallOptions callOptions(
      @Nullable Duration deadline,
      @Nullable Priority priority,
      String callerName,
      PropagatedNames baggageNames) {
    report = record != null ? record.report : idempotencyKey == null ? null : new CallReport();
    return new CallOptions(
        deadline,
        priority,
        callerName,
        trace,
        identity,
        flow(),
        routeLabel(),
        baggage(baggageNames),
        session == null ? null : session.session(),
        true,
        report,
        messageBytes,
        entityKey,
        idempotencyKey,
        head.requestId(),
        // The parent carries the client's authorities.
        caller == null ? null : OutsideRequest.contextOf(identity, null, inherited()));
  }

  /** Returns the values that the request's calls inherit. */
  public InheritedValues inherited() {
    return new InheritedValues(
        head.requestId(), caller == null ? Authorities.NONE : caller.authorities());
  }

  /** Returns the baggage of the request's calls. */
  public Baggage baggage(PropagatedNames names) {
    List<HttpHeader> headers = head.baggageHeaders();
    if (!names.rules().isEmpty()) {
      // Pekko's header list contains neither the content type nor the authority of HTTP/2.
      headers = new ArrayList<>(headers);
      String contentType = client == null ? null : client.contentType();
      if (contentType != null && names.rules().contains("content-type")) {
        headers.add(RawHeader.create("content-type", contentType));
      }
      if (head.http2() && names.rules().contains("host")) {
        headers.add(RawHeader.create("host", request.getUri().asScala().authority().toString()));
      }
    }
    return BaggageHeaders.extract(headers, names);
  }

  /**
   * Returns the remaining time until the client's deadline, or null if the client set no deadline.
   * The time spent uploading the body counts toward the deadline.
   *
   * @throws DeadlineExceeded if the deadline has expired
   */
  public @Nullable Duration remainingTime(@Nullable Duration deadline, long nowNanos) {
    if (deadline == null) {
      return null;
    }
    Duration timeLeft = deadline.minusNanos(nowNanos - startedNanos);
    if (timeLeft.isNegative() || timeLeft.isZero()) {
      throw new DeadlineExceeded(
          new FailureDetail(
                  FailureCode.DEADLINE,
                  service(),
                  operation(),
                  "The deadline of "
                      + deadline.toMillis()
                      + " ms expired before the request body was read.",
                  List.of(),
                  Started.NO,
                  null)
              .by(new LimitReached("deadline", deadline.toMillis(), false)),
          Phase.UNSENT);
    }
    return timeLeft;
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

  /** Sets an idempotent action that runs when the request ends, or immediately if it has ended. */
  public void releaseWithBody(Runnable action) {
    releaseFiles = action;
    if (bodyReleased) {
      action.run();
    }
  }

  private void releaseBodyMemory() {
    bodyReleased = true;
    Runnable files = releaseFiles;
    if (files != null) {
      files.run();
    }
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

  /** Returns a body that adds up its size, and is read within the client's byte rate limit. */
  public Source<ByteString, NotUsed> metered(Source<ByteString, NotUsed> body, AtomicLong size) {
    Source<ByteString, NotUsed> counted =
        body.map(
            bytes -> {
              size.addAndGet(bytes.size());
              recordBytes(bytes.size());
              return bytes;
            });
    return callerBytes == null ? counted : counted.via(callerBytes.<ByteString>pace());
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
  public int flow() {
    if (identity != null) {
      return identity.hashCode();
    }
    if (addressHash == 0) {
      addressHash = clientAddress().map(ClientAddresses::hash).orElse(0);
    }
    return addressHash;
  }

  /**
   * Returns the address of the connected peer if the peer sent forwarding headers but is not a
   * trusted proxy.
   */
  Optional<InetAddress> untrustedProxy() {
    return Optional.ofNullable(source.untrustedProxy());
  }

  /**
   * Returns the client's IP address, taking the forwarding headers of trusted proxies into account,
   * or empty if the connection has no remote address.
   */
  public Optional<InetAddress> clientAddress() {
    return Optional.ofNullable(source.address());
  }
}
