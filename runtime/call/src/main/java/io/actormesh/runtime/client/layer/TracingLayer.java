package io.actormesh.runtime.client.layer;

import static io.actormesh.runtime.tracing.SpanAttributes.ATTEMPTS;
import static io.actormesh.runtime.tracing.SpanAttributes.CALLER;
import static io.actormesh.runtime.tracing.SpanAttributes.OPERATION;
import static io.actormesh.runtime.tracing.SpanAttributes.PRIORITY;
import static io.actormesh.runtime.tracing.SpanAttributes.RPC_SYSTEM;
import static io.actormesh.runtime.tracing.SpanAttributes.SERVICE;
import static io.actormesh.runtime.tracing.SpanAttributes.STARTED;

import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.client.CallSpan;
import io.actormesh.runtime.client.Outcome;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.Tracing;
import io.opentelemetry.api.trace.SpanKind;

/**
 * The layer that creates a span for each call, which is the parent of the attempt spans. It is
 * omitted if tracing is disabled.
 */
final class TracingLayer implements CallLayer {

  private final Tracing tracing;

  TracingLayer(Tracing tracing) {
    this.tracing = tracing;
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    OperationKey key = call.target.key();
    MeshSpan span = tracing.start("call " + call.target.path(), SpanKind.INTERNAL, call.trace);
    if (span != null) {
      call.trace = span.trace();
      if (span.isRecording()) {
        span.set(RPC_SYSTEM, "actormesh")
            .set(SERVICE, key.service())
            .set(OPERATION, key.operation());
        span.set(CALLER, call.caller).set(PRIORITY, CallSpan.lowerCase(call.priority));
        call.span = new CallSpan(tracing, span);
      }
    }
    next.forward(call);
  }

  @Override
  public void leave(Call<?> call) {
    CallSpan callSpan = call.span;
    Outcome outcome = call.outcome();
    if (callSpan == null || outcome == null) {
      return;
    }
    MeshSpan span = callSpan.span().set(ATTEMPTS, call.history.attempts());
    MeshFailure failure = outcome.failure();
    if (failure != null) {
      span.set(STARTED, CallSpan.lowerCase(failure.started()));
      span.fail(failure.code(), failure.detail().message());
    }
    span.end();
  }
}
