package io.actormesh.runtime.host.instance;

import static io.actormesh.runtime.tracing.SpanAttributes.ATTEMPT;
import static io.actormesh.runtime.tracing.SpanAttributes.CALLER;
import static io.actormesh.runtime.tracing.SpanAttributes.OPERATION;
import static io.actormesh.runtime.tracing.SpanAttributes.PRIORITY;
import static io.actormesh.runtime.tracing.SpanAttributes.QUEUED;
import static io.actormesh.runtime.tracing.SpanAttributes.RPC_SYSTEM;
import static io.actormesh.runtime.tracing.SpanAttributes.SERVICE;
import static io.actormesh.runtime.tracing.SpanAttributes.STARTED;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.SpanAttributes;
import io.actormesh.runtime.tracing.Tracing;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Creates the server spans of calls. */
final class ServeSpan {

  private ServeSpan() {}

  /**
   * Starts the span of a call that is about to run. Returns null if the call's trace is not
   * recorded.
   */
  static @Nullable MeshSpan start(
      Tracing tracing, InboundCall call, String service, int instance, long queuedNanos) {
    MeshSpan span = newSpan(tracing, call, service, instance, queuedNanos);
    if (span != null) {
      span.addEvent("started", Attributes.empty());
    }
    return span;
  }

  /** Records a failed span for a call that was rejected without running. */
  static void recordRejected(
      Tracing tracing,
      InboundCall call,
      String service,
      int instance,
      long queuedNanos,
      Refusal refusal) {
    MeshSpan span = newSpan(tracing, call, service, instance, queuedNanos);
    if (span != null) {
      markFailed(span, refusal);
      span.end();
    }
  }

  /**
   * Ends the span of a call that has run. Does nothing if the span is null.
   *
   * @param refusal the call's failure, or null if it has a reply or is one-way
   * @param error whether the reply is an application error
   */
  static void end(@Nullable MeshSpan span, @Nullable Refusal refusal, boolean error) {
    if (span == null) {
      return;
    }
    if (refusal != null) {
      markFailed(span, refusal);
    } else if (error) {
      span.fail(FailureCode.REJECTED, "the service replied with an error");
    }
    span.end();
  }

  private static void markFailed(MeshSpan span, Refusal refusal) {
    span.set(STARTED, refusal.reason().started().name().toLowerCase(Locale.ROOT));
    span.fail(refusal.reason().code(), refusal.detail());
  }

  private static @Nullable MeshSpan newSpan(
      Tracing tracing, InboundCall call, String service, int instance, long queuedNanos) {
    String operation = call.key().operation();
    MeshSpan span =
        call.trace() == null
            ? null
            : tracing.start(
                "serve " + service + "/" + operation, SpanKind.SERVER, call.trace(), queuedNanos);
    return span == null
        ? null
        : span.set(RPC_SYSTEM, "actormesh")
            .set(SERVICE, service)
            .set(OPERATION, operation)
            .set(CALLER, call.caller())
            .set(PRIORITY, call.priority().name().toLowerCase(Locale.ROOT))
            .set(SpanAttributes.INSTANCE, instance)
            .set(ATTEMPT, call.attempt())
            .set(QUEUED, queuedNanos / 1000);
  }
}
