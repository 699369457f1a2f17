package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.CallReport;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.ingress.http.PublishedBody;
import io.actormesh.runtime.ingress.http.RequestLine;
import io.actormesh.runtime.ingress.log.AccessLog;
import io.actormesh.runtime.ingress.log.AccessLogRecord;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.SpanAttributes;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Collects the data for a request's access log entry and span until the request completes. An
 * instance must be accessed by one thread at a time until the response is created, and is
 * thread-safe afterward.
 */
public final class RequestRecord {

  private final RequestRecords records;
  private final RequestExchange exchange;
  private final @Nullable MeshSpan span;
  private final long timeMillis;

  /** The details of the call's attempts, which the service client fills in. */
  final CallReport report = new CallReport();

  /** The size of the request body in bytes, or -1 if the body has not been read. */
  private long bodyBytes = -1;

  private long bodyNanos = -1;
  private @Nullable ProblemDetails problem;
  private @Nullable StreamEnd streamEnd;
  private long sent;
  private long received;
  private int status;
  private long bytesOut = -1;
  private long responseNanos;
  private boolean responded;
  private int openStreams;
  private boolean done;

  RequestRecord(
      RequestRecords records, RequestExchange exchange, @Nullable MeshSpan span, long timeMillis) {
    this.records = records;
    this.exchange = exchange;
    this.span = span;
    this.timeMillis = timeMillis;
  }

  /** Returns the span of the request, or null if the request is not sampled. */
  public @Nullable MeshSpan span() {
    return span;
  }

  /** Wraps the observer so that stream events are also added to this record. */
  public RouteObserver wrap(RouteObserver delegate) {
    return new RecordedRoute(delegate, this);
  }

  /**
   * Records the size of the request body and, if the body arrived later than the headers, the time
   * taken to receive it.
   */
  public void onBodyRead(long bytes, long nanos) {
    bodyBytes = bytes;
    bodyNanos = exchange.bodyConsumed ? nanos : -1;
  }

  /** Records the problem that is reported to the client. */
  public synchronized void onFailure(ProblemDetails failure) {
    problem = failure;
  }

  /**
   * Records the response. A streaming response may still be open at this point.
   *
   * @param recordedStatus the HTTP status or, for a gRPC call, the equivalent of its status
   */
  synchronized void onResponse(HttpResponse response, int recordedStatus, long nanos) {
    status = recordedStatus;
    // The bytes of a streaming response are counted as they are sent, and sending may already have
    // started, so leave its byte count unchanged.
    PublishedBody published = response.getAttribute(PublishedBody.KEY).orElse(null);
    boolean streamed = openStreams > 0 || streamEnd != null;
    if (published != null) {
      bytesOut = streamed ? bytesOut : published.length().orElse(-1);
    } else if (response.entity().isStrict() || !streamed) {
      response.entity().getContentLengthOption().ifPresent(length -> bytesOut = length);
    }
    responseNanos = nanos;
    responded = true;
    finishIfComplete(nanos);
  }

  synchronized void onStreamStart() {
    openStreams++;
  }

  synchronized void onStreamElements(long out, long in) {
    sent += out;
    received += in;
  }

  synchronized void onStreamBytes(long out) {
    bytesOut = Math.max(bytesOut, 0) + out;
  }

  synchronized void onStreamEnd(StreamEnd outcome) {
    openStreams--;
    streamEnd = outcome;
    finishIfComplete(records.ticker().nowNanos() - exchange.startedNanos);
  }

  private void finishIfComplete(long nanos) {
    if (!responded || openStreams > 0 || done) {
      return;
    }
    done = true;
    GrpcStatus grpc = exchange.grpcStatus;
    if (grpc != null && status < 400) {
      // The status of a streamed gRPC response is known only now.
      ProblemDetails failure = problem;
      status = failure == null ? grpc.httpStatus() : failure.status();
    }
    AccessLog log = records.log();
    if (log != null && log.shouldLog(hasFailed(), nanos)) {
      log.add(toLogRecord(Math.max(nanos, responseNanos)));
    }
    if (span != null) {
      endSpan(span);
    }
  }

  private boolean hasFailed() {
    boolean streamAborted =
        streamEnd != null && streamEnd != StreamEnd.COMPLETED && streamEnd != StreamEnd.CANCELLED;
    return status >= 400 || streamAborted;
  }

  private AccessLogRecord toLogRecord(long nanos) {
    ProblemDetails failure = problem;
    return new AccessLogRecord(
        timeMillis,
        exchange.head.requestId(),
        exchange.trace.traceId(),
        requestFields(),
        status,
        failure == null ? codeWithoutProblem() : failure.code().code(),
        report.failed().stream().map(attempt -> attempt.code().code()).toList(),
        failure == null ? null : failure.detail(),
        failure == null ? null : failure.started().name().toLowerCase(Locale.ROOT),
        callFields(),
        new AccessLogRecord.Times(
            nanos / 1000,
            bodyNanos < 0 ? -1 : bodyNanos / 1000,
            report.attempts() == 0 ? -1 : report.queuedMicros(),
            report.attempts() == 0 ? -1 : report.servedMicros()),
        bytesIn(),
        bytesOut,
        streamEnd == null ? null : new AccessLogRecord.Streamed(streamEnd.label(), sent, received));
  }

  private AccessLogRecord.Head requestFields() {
    RequestLine line = LoggedRequestFields.line(exchange);
    return new AccessLogRecord.Head(
        LoggedRequestFields.client(exchange),
        LoggedRequestFields.caller(exchange),
        LoggedRequestFields.userAgent(exchange.request),
        line.protocol(),
        line.method(),
        line.path(),
        line.query(),
        exchange.routeLabel());
  }

  private String codeWithoutProblem() {
    GrpcStatus grpc = exchange.grpcStatus;
    return grpc == null ? "OK" : grpc.name();
  }

  private AccessLogRecord.Called callFields() {
    String service = exchange.service();
    return new AccessLogRecord.Called(
        exchange.cluster,
        service.isEmpty() ? null : service,
        exchange.operation().isEmpty() ? null : exchange.operation(),
        report.priority() == null ? null : report.priority().name().toLowerCase(Locale.ROOT),
        report.endpoint(),
        service.isEmpty() ? -1 : report.attempts());
  }

  private long bytesIn() {
    return bodyBytes >= 0
        ? bodyBytes
        : exchange.request.entity().getContentLengthOption().orElse(-1);
  }

  private void endSpan(MeshSpan activeSpan) {
    String label = exchange.routeLabel();
    String template = exchange.route.template();
    if (label != null && (template != null || !exchange.service().isEmpty())) {
      activeSpan.updateName(label);
    }
    if (template != null) {
      activeSpan.set(SpanAttributes.ROUTE, template);
    }
    activeSpan.set(SpanAttributes.STATUS, status);
    GrpcStatus grpc = exchange.grpcStatus;
    if (exchange.isGrpc()) {
      activeSpan.setGrpcMethod(exchange.path());
    }
    if (grpc != null) {
      activeSpan.set(SpanAttributes.GRPC_STATUS, grpc.number());
    }
    activeSpan.set(SpanAttributes.CALLER, LoggedRequestFields.caller(exchange));
    ProblemDetails failure = problem;
    // A stream can fail after a success status has been sent, so check the status of the problem.
    if (failure != null && failure.status() >= 500) {
      activeSpan.fail(failure.code(), failure.detail());
    } else if (failure != null) {
      // A client error does not mark a server span as failed.
      activeSpan.set(SpanAttributes.ERROR_TYPE, failure.code().code());
    } else if (status >= 500) {
      activeSpan.fail(Integer.toString(status), "the route responded with a server error");
    }
    if (streamEnd != null) {
      activeSpan.set(SpanAttributes.STREAM_END, streamEnd.label());
      activeSpan.set(SpanAttributes.ELEMENTS_OUT, sent).set(SpanAttributes.ELEMENTS_IN, received);
      if (hasFailed() && failure == null) {
        activeSpan.fail(streamEnd.label(), "the stream terminated before completion");
      }
    }
    activeSpan.end();
  }
}
