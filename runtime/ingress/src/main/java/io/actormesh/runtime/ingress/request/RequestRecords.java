package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.ingress.http.RequestLine;
import io.actormesh.runtime.ingress.log.AccessLog;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.SpanAttributes;
import io.actormesh.runtime.tracing.Tracing;
import io.opentelemetry.api.trace.SpanKind;
import java.time.InstantSource;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/** Creates the access log entries and spans of requests. Thread-safe. */
public final class RequestRecords {

  private final @Nullable AccessLog log;
  private final @Nullable Tracing tracing;
  private final InstantSource clock;
  private final Ticker ticker;

  private RequestRecords(
      @Nullable AccessLog log, @Nullable Tracing tracing, InstantSource clock, Ticker ticker) {
    this.log = log;
    this.tracing = tracing;
    this.clock = clock;
    this.ticker = ticker;
  }

  /**
   * Creates an instance that records requests in the access log, as spans, or both. Returns null if
   * both are disabled.
   *
   * @param clock the wall clock for log timestamps
   * @param ticker the time source for latencies; must be the ticker that the ingress uses
   */
  public static @Nullable RequestRecords of(
      @Nullable AccessLog log, @Nullable Tracing tracing, InstantSource clock, Ticker ticker) {
    return log == null && tracing == null ? null : new RequestRecords(log, tracing, clock, ticker);
  }

  @Nullable AccessLog log() {
    return log;
  }

  Ticker ticker() {
    return ticker;
  }

  /**
   * Starts recording a request. This method must be called before any other processing of the
   * request.
   */
  public void begin(RequestExchange exchange) {
    MeshSpan span = tracing == null ? null : startSpan(exchange, tracing);
    if (span != null) {
      exchange.trace = span.trace();
    }
    MeshSpan recorded = span != null && span.isRecording() ? span : null;
    if (recorded != null) {
      setAttributes(recorded, exchange);
    }
    if (log != null || recorded != null) {
      exchange.record = new RequestRecord(this, exchange, recorded, clock.millis());
    }
  }

  private static @Nullable MeshSpan startSpan(RequestExchange exchange, Tracing tracing) {
    TraceContext clientContext = exchange.head.parent();
    TraceContext parent = clientContext == null ? null : tracing.applyClientSampling(clientContext);
    if (parent != null) {
      exchange.trace = Tracing.withSampled(exchange.trace, parent.sampled());
    }
    return tracing.start(spanName(exchange), SpanKind.SERVER, parent);
  }

  /** Returns the initial span name, following the OpenTelemetry semantic conventions for HTTP. */
  private static String spanName(RequestExchange exchange) {
    RequestLine rejectedLine = exchange.rejectedLine;
    String method = rejectedLine == null ? exchange.request.method().name() : rejectedLine.method();
    return method == null ? "HTTP" : method;
  }

  private static void setAttributes(MeshSpan span, RequestExchange exchange) {
    HttpRequest request = exchange.request;
    RequestLine line = LoggedRequestFields.line(exchange);
    span.set(SpanAttributes.METHOD, line.method())
        .set(SpanAttributes.PATH, line.path())
        .set(SpanAttributes.SCHEME, request.getUri().getScheme())
        .set(SpanAttributes.PROTOCOL, exchange.head.http2() ? "2" : "1.1")
        .set(SpanAttributes.REQUEST_ID, exchange.head.requestId())
        .set(SpanAttributes.CLIENT, LoggedRequestFields.client(exchange))
        .set(SpanAttributes.USER_AGENT, LoggedRequestFields.userAgent(request));
  }
}
