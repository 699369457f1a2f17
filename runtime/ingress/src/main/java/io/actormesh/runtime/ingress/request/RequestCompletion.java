package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.http.CompressedResponses;
import io.actormesh.runtime.ingress.connection.CompressedTags;
import io.actormesh.runtime.ingress.http.RetainedBytes;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.stream.EventSourceRetry;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.ArraySeq$;
import scala.collection.immutable.Seq;

/**
 * Completes a request by building its response, recording its metrics and releasing its concurrency
 * permit.
 */
public final class RequestCompletion {

  private static final Logger LOG = LoggerFactory.getLogger(RequestCompletion.class);

  /** The default {@code Retry-After} delay for retryable failures that do not specify one. */
  private static final Duration DEFAULT_RETRY_AFTER = Duration.ofSeconds(1);

  /** The failure codes that the ingress uses to reject requests that exceed its own limits. */
  private static final Set<FailureCode> LIMIT_CODES =
      Set.of(FailureCode.INGRESS_LIMIT, FailureCode.STREAM_LIMIT, FailureCode.RATE_LIMIT);

  private final SharedLimit limiter;
  private final Ticker ticker;
  private final ServiceErrors serviceErrors;
  private final ApplicationErrors applicationErrors;
  private final CallGateway gateway;

  private final IngressObserver observer;
  private final RouteObserver unroutedObserver;
  private final RouteObserver rejectedObserver;
  private final boolean compression;
  private final RetrySafety retrySafety;
  private final Duration eventSourceRetry;
  private final SharedClientWarning sharedClientWarning;

  public RequestCompletion(SharedLimit limiter, IngressWiring wiring, IngressSettings settings) {

    this.compression = settings.http().compression();
    this.retrySafety = new RetrySafety(settings.http().unknownOutcome());
    this.eventSourceRetry = settings.stream().retry();

    this.limiter = limiter;
    this.applicationErrors = new ApplicationErrors(wiring);
    this.ticker = wiring.ticker();
    this.serviceErrors = new ServiceErrors(ticker, wiring.gateway()::isExternal);
    this.sharedClientWarning = new SharedClientWarning(ticker.nowNanos());
    this.gateway = wiring.gateway();
    this.observer = wiring.observer();
    this.unroutedObserver = wiring.observer().route(IngressObserver.NO_ROUTE);
    this.rejectedObserver = wiring.observer().route(IngressObserver.REJECTED);
  }

  /**
   * Completes a request with a reply or a failure and returns the response. This method is called
   * at most once per request and never throws.
   */
  public HttpResponse finish(
      RequestExchange exchange, @Nullable Object reply, @Nullable Throwable failure) {
    HttpResponse response;

    try {
      if (failure == null && reply != null) {
        response = success(exchange, reply);
      } else {
        response = failure(exchange, failure);
      }
    } catch (RuntimeException | StackOverflowError e) {
      ProblemDetails problem = problem(exchange, e);
      response =
          customize(exchange, problem, e, Responses.problem(problem, exchange.head.requestId()));
    }
    return complete(exchange, response);
  }

  private HttpResponse failure(RequestExchange exchange, @Nullable Throwable failure) {
    ProblemDetails problem = problem(exchange, failure);
    String requestId = exchange.head.requestId();
    if (EventSourceRetry.applies(exchange.request, problem)) {
      exchange.substitute = EventSourceRetry.response(problem, requestId, eventSourceRetry);
    }
    return customize(exchange, problem, failure, Responses.problem(problem, requestId));
  }

  /** Completes a request with a response that needs no conversion. */
  public HttpResponse complete(RequestExchange exchange, HttpResponse routeResponse) {
    HttpResponse response =
        ConditionalResponses.apply(
            exchange, routeResponse, ConditionalResponses.Options.WITHOUT_RANGES);
    long now = ticker.nowNanos();
    release(exchange);
    int status = response.status().intValue();
    if (exchange.isGrpc()) {
      status = GrpcOutcome.apply(exchange, response);
    }
    recordMetrics(exchange, status, now - exchange.startedNanos);
    if (exchange.record != null) {
      exchange.record.onResponse(response, status, now - exchange.startedNanos);
    }
    exchange.onResponse();
    return addCommonHeaders(exchange, exchange.substitute == null ? response : exchange.substitute);
  }

  private void recordMetrics(RequestExchange exchange, int status, long nanos) {
    RouteObserver observer = exchange.routeObserver;
    if (observer == null) {
      observer = exchange.overLimit ? rejectedObserver : unroutedObserver;
      observer.begin();
    }
    observer.end(status, nanos);
  }

  private HttpResponse success(RequestExchange exchange, Object reply) {
    if (exchange.responseFactory != null) {
      return exchange.responseFactory.apply(reply);
    }
    return exchange.route.toResponse(exchange, reply);
  }

  /**
   * Acquires a permit from the concurrency limiter.
   *
   * @throws InvalidRequestException if the concurrency limit has been reached
   */
  public void acquire(RequestExchange exchange) {
    exchange.permit = limiter.tryAcquire(exchange, 1, exchange.startedNanos);
    if (exchange.permit == null) {
      exchange.overLimit = true;
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.INGRESS_LIMIT,
                  "The limit of "
                      + limiter.limit()
                      + " concurrent requests has been reached"
                      + limiter.reportRejection(ticker.nowNanos())
                      + ".")
              .withLimit(limiter.name(), limiter.limit()));
    }
  }

  /**
   * Releases the concurrency permit early, for a request that may wait a long time for its
   * response.
   */
  public void release(RequestExchange exchange) {
    Share permit = exchange.takePermit();
    if (permit != null) {
      permit.release(1);
    }
  }

  /**
   * Converts a failure to problem details, which are sent to the client as an error response or as
   * the last message of a stream.
   */
  public ProblemDetails problem(RequestExchange exchange, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : StageFailures.unwrap(failure);
    ProblemDetails problem = toProblem(exchange, cause);
    IngressRoute route = exchange.route;
    if (!route.service().isEmpty()) {
      problem = applicationErrors.describe(problem, route, cause);
      if (problem.service().isEmpty()) {
        problem = problem.target(route.service(), route.operation());
      }
      // A client can safely repeat a request that has an idempotency key.
      if (!exchange.isGrpc() && exchange.idempotencyKey == null) {
        problem = retrySafety.apply(problem, route, exchange.request);
      }
    }
    if (exchange.record != null) {
      exchange.record.onFailure(problem);
    }
    // The ingress encodes replies itself, which runs the application's getters.
    if ((cause instanceof MeshFailure || problem.code() == FailureCode.REPLY_NOT_SERIALIZABLE)
        && !(exchange.isGrpc() && ServiceErrors.isWrittenForClients(problem))) {
      problem = serviceErrors.redact(problem, exchange.head.requestId());
    }
    if (exchange.cluster != null && problem.chosenStatus() != null) {
      problem =
          problem.withDetail(
              StatusError.textOf(
                  new StatusError(problem.chosenStatus(), problem.detail(), problem.trailers())));
    }
    if (problem.code() == FailureCode.UNAUTHENTICATED) {
      exchange.challenges.forEach(
          challenge -> exchange.addResponseHeader(RawHeader.create("WWW-Authenticate", challenge)));
    }
    boolean retryable = problem.status() == 503 || problem.status() == 429;
    if (retryable && problem.retryAfter() == null) {
      problem = problem.retryAfter(DEFAULT_RETRY_AFTER);
    }
    if (exchange.isGrpc()) {
      exchange.grpcProblem = problem;
      exchange.grpcStatus = problem.grpcStatus();
    }
    return problem;
  }

  /**
   * Returns the application's replacement for an error response, or that response if there is none.
   */
  public HttpResponse customize(
      RequestExchange exchange,
      ProblemDetails problem,
      @Nullable Throwable failure,
      HttpResponse standard) {
    return applicationErrors.respond(exchange, problem, failure, standard);
  }

  private ProblemDetails toProblem(RequestExchange exchange, @Nullable Throwable failure) {
    if (failure instanceof InvalidRequestException invalid) {
      if (LIMIT_CODES.contains(invalid.problem().code())) {
        observer.onLimitExceeded(invalid.problem().code());
      }
      return invalid.problem();
    }
    if (failure instanceof MeshFailure call) {
      RateLimitFields.add(exchange, call);
      sharedClientWarning.onFailure(exchange, call, ticker.nowNanos());
      return ProblemDetails.of(call);
    }
    if (failure instanceof CancellationException) {
      return ProblemDetails.of(FailureCode.CANCELLED, "The call was canceled.");
    }
    return internalError(exchange, failure);
  }

  /**
   * Logs an unexpected failure and returns a generic problem for the client. The problem omits the
   * cause, but contains the request ID so that the log entry can be found.
   */
  private static ProblemDetails internalError(
      RequestExchange exchange, @Nullable Throwable failure) {
    LOG.error(
        "Request {} ({} {}) failed in the ingress",
        exchange.head.requestId(),
        exchange.request.method().name(),
        exchange.request.getUri().getPathString(),
        failure);
    return ProblemDetails.of(
        FailureCode.INTERNAL,
        "Internal error in the ingress. For the cause, search the node's log for request ID "
            + exchange.head.requestId()
            + ".");
  }

  private HttpResponse addCommonHeaders(RequestExchange exchange, HttpResponse response) {
    RequestHead head = exchange.head;
    List<HttpHeader> headers = new ArrayList<>(8);
    response.getHeaders().forEach(headers::add);
    if (exchange.session != null) {
      exchange.session.addTokenToResponse(exchange);
    }
    headers.addAll(exchange.responseHeaders());
    if (exchange.idempotencyKey != null && exchange.report != null && exchange.report.replayed()) {
      headers.add(RawHeader.create(IdempotencyKeyHeader.REPLAYED, "true"));
    }
    addRateLimitHeaders(exchange, headers);
    headers.add(RawHeader.create(RequestHead.REQUEST_ID, head.requestId()));
    headers.add(RawHeader.create(RequestHead.TRACE_PARENT, exchange.trace.traceparent()));
    if (!exchange.trace.state().isEmpty()) {
      headers.add(RawHeader.create(RequestHead.TRACE_STATE, exchange.trace.state()));
    }
    exchange.route.filterResponse(headers);
    if (exchange.identity != null) {
      PrivateResponses.mark(headers);
    }
    HttpResponse withHeaders = withHeaders(response, headers);
    return compression && !exchange.isGrpc() ? compress(exchange, withHeaders) : withHeaders;
  }

  /** Replaces the headers. Pekko's Java API would copy them to a {@code Vector} twice. */
  @SuppressWarnings("unchecked") // Every header of the Java API is also one of the Scala API.
  private static HttpResponse withHeaders(HttpResponse response, List<HttpHeader> headers) {
    Seq<?> fields = ArraySeq$.MODULE$.unsafeWrapArray(headers.toArray());
    return ((org.apache.pekko.http.scaladsl.model.HttpResponse) response)
        .withHeaders((Seq<org.apache.pekko.http.scaladsl.model.HttpHeader>) fields);
  }

  private static HttpResponse compress(RequestExchange exchange, HttpResponse plain) {
    if (plain.status().intValue() == 304) {
      return CompressedTags.markIfReturned(plain, exchange.client().compressedTags())
          .addHeader(RawHeader.create("Vary", "Accept-Encoding"));
    }
    HttpResponse compressed =
        CompressedResponses.compressIfAccepted(exchange.request, plain, CompressedTags::mark);
    return plain.entity() instanceof HttpEntity.Strict body && !compressed.entity().isStrict()
        ? compressed.addAttribute(
            RetainedBytes.KEY, RetainedBytes.compressing(body.getData().size()))
        : compressed;
  }

  private void addRateLimitHeaders(RequestExchange exchange, List<HttpHeader> headers) {
    String service = exchange.service();
    if (!service.isEmpty()) {
      CallGateway limits = exchange.route.gateway(gateway);
      RemainingQuota quota = limits.remainingQuota(service, exchange.flow());
      if (quota != null) {
        RateLimitFields.add(headers, service, quota);
      }
      if (exchange.callerBytes != null) {
        RateLimitFields.addBytes(headers, service, exchange.callerBytes.remainingQuota());
      }
    }
  }
}
