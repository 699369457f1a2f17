package io.actormesh.runtime.tracing;

import io.actormesh.runtime.call.TraceContext;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates the spans of a node. No instance exists if tracing is disabled. Thread-safe and
 * non-blocking.
 *
 * <p>The sampling decision is made on the node where a trace starts, and all other nodes follow
 * that decision. No spans are created for a trace that is not sampled.
 */
public final class Tracing {

  private static final String NAME = "io.actormesh";

  private final Tracer tracer;
  private final String node;
  private final @Nullable Sampler clientSampler;

  /**
   * Creates an instance that follows the sampling decisions of HTTP clients.
   *
   * @param node the node's name, which is added to every span
   */
  public Tracing(TracerProvider provider, String node) {
    this(provider, node, null);
  }

  /**
   * Creates an instance that can override the sampling decisions of HTTP clients.
   *
   * @param clientSampler decides which client traces are sampled, or null to follow the clients'
   *     decisions
   */
  public Tracing(TracerProvider provider, String node, @Nullable Sampler clientSampler) {
    this.tracer = provider.get(NAME);
    this.node = node;
    this.clientSampler = clientSampler;
  }

  /**
   * Applies this node's sampler to the trace context sent by an HTTP client. Returns the context
   * unchanged if the node follows the sampling decisions of clients.
   */
  public TraceContext applyClientSampling(TraceContext clientContext) {
    if (clientSampler == null) {
      return clientContext;
    }
    SamplingDecision decision =
        clientSampler
            .shouldSample(
                Context.root(),
                clientContext.traceId(),
                "",
                SpanKind.SERVER,
                Attributes.empty(),
                List.of())
            .getDecision();
    return withSampled(clientContext, decision == SamplingDecision.RECORD_AND_SAMPLE);
  }

  /** Returns a copy of the trace context with the given sampled flag. */
  public static TraceContext withSampled(TraceContext trace, boolean sampled) {
    byte flags = (byte) (sampled ? trace.flags() | 1 : trace.flags() & ~1);
    return new TraceContext(
        trace.traceIdHigh(), trace.traceIdLow(), trace.spanId(), flags, trace.state());
  }

  /**
   * Starts a span.
   *
   * @param parent the parent's trace context, or null to start a new trace, which the sampler may
   *     decide not to record
   * @return the span, or null if the parent's trace is not sampled
   */
  public @Nullable MeshSpan start(String name, SpanKind kind, @Nullable TraceContext parent) {
    return start(name, kind, parent, 0);
  }

  /**
   * Starts a span whose start time is in the past.
   *
   * @param agoNanos the time since the span's start, in nanoseconds
   * @return the span, or null if the parent's trace is not sampled
   */
  public @Nullable MeshSpan start(
      String name, SpanKind kind, @Nullable TraceContext parent, long agoNanos) {
    if (parent != null && !parent.sampled()) {
      return null;
    }
    SpanBuilder span = tracer.spanBuilder(name).setSpanKind(kind);
    if (parent == null) {
      span.setNoParent();
    } else {
      span.setParent(Context.root().with(Span.wrap(SpanContexts.toSpan(parent))));
    }
    if (agoNanos > 0) {
      span.setStartTimestamp(EpochTime.nanosAgo(agoNanos), TimeUnit.NANOSECONDS);
    }
    return startSpan(span);
  }

  /** Starts a child of a local span. */
  public MeshSpan startChild(MeshSpan parent, String name, SpanKind kind) {
    return startSpan(tracer.spanBuilder(name).setSpanKind(kind).setParent(parent.context()));
  }

  /**
   * Returns the trace context of the current span on this thread, which user code may have set, or
   * null if there is none.
   */
  public static @Nullable TraceContext current() {
    SpanContext current = Span.current().getSpanContext();
    return current.isValid() ? SpanContexts.toTrace(current) : null;
  }

  /** Returns the result of {@link #current} if it belongs to the given trace, or else null. */
  public static @Nullable TraceContext currentWithin(TraceContext trace) {
    TraceContext current = current();
    return current != null
            && current.traceIdLow() == trace.traceIdLow()
            && current.traceIdHigh() == trace.traceIdHigh()
        ? current
        : null;
  }

  private MeshSpan startSpan(SpanBuilder builder) {
    return new MeshSpan(builder.startSpan().setAttribute(SpanAttributes.NODE, node));
  }
}
