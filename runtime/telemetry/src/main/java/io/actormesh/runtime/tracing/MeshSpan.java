package io.actormesh.runtime.tracing;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.failure.FailureCode;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A started OpenTelemetry span, which must be ended with {@link #end}. Thread-safe. */
public final class MeshSpan {

  private final Span span;
  private final TraceContext trace;

  MeshSpan(Span span) {
    this.span = span;
    this.trace = SpanContexts.toTrace(span.getSpanContext());
  }

  /**
   * Returns the trace context to propagate downstream, so that the spans of called services become
   * children of this span.
   */
  public TraceContext trace() {
    return trace;
  }

  /** Returns whether the span is recorded. If it is not, only its {@link #trace} is relevant. */
  public boolean isRecording() {
    return span.isRecording();
  }

  /** Sets an attribute. A null value is ignored. */
  public <T> MeshSpan set(AttributeKey<T> key, @Nullable T value) {
    if (value != null) {
      span.setAttribute(key, value);
    }
    return this;
  }

  /** Sets a numeric attribute. */
  public MeshSpan set(AttributeKey<Long> key, long value) {
    span.setAttribute(key, value);
    return this;
  }

  /** Renames the span. */
  public void updateName(String name) {
    span.updateName(name);
  }

  /** Adds an event with the current time. */
  public void addEvent(String name, Attributes attributes) {
    span.addEvent(name, attributes);
  }

  /** Marks the span as failed with a mesh failure code. */
  public void fail(FailureCode code, String description) {
    fail(code.code(), description);
  }

  /** Marks the span as failed with an arbitrary error type. */
  public void fail(String code, String description) {
    span.setAttribute(SpanAttributes.ERROR_TYPE, code);
    span.setStatus(StatusCode.ERROR, description);
  }

  /** Ends the span. */
  public void end() {
    span.end();
  }

  /**
   * Runs a task with this span as the thread's current span, so that spans created by user code
   * become its children.
   */
  public <T> T runInScope(Supplier<T> task) {
    return context().wrapSupplier(task).get();
  }

  Context context() {
    return Context.root().with(span);
  }

  /** Sets the attributes of a gRPC call from its path, such as {@code /shop.v1.Cart/AddItem}. */
  public void setGrpcMethod(String path) {
    int slash = path.lastIndexOf('/');
    set(SpanAttributes.RPC_SYSTEM, "grpc");
    if (slash > 0) {
      set(SpanAttributes.SERVICE, path.substring(1, slash))
          .set(SpanAttributes.OPERATION, path.substring(slash + 1));
    }
  }
}
