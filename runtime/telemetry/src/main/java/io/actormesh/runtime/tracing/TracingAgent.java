package io.actormesh.runtime.tracing;

import io.actormesh.runtime.call.TraceContext;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The OpenTelemetry Java agent, which replaces the API's context and global instance. */
public final class TracingAgent {
  // Reading the global instance would fix it as a no-op for an application that has no agent.
  private static final boolean ACTIVE =
      Context.root().getClass().getName().startsWith("io.opentelemetry.javaagent.");

  private TracingAgent() {}

  public static boolean isActive() {
    return ACTIVE;
  }

  /** Returns whether the thread's current span is sampled and has not ended. */
  public static boolean isInSpan() {
    return Span.current().isRecording();
  }

  /** Runs a task in a trace, or in none if it is null. A current span of that trace is kept. */
  public static <T extends @Nullable Object> T runIn(
      @Nullable TraceContext trace, Supplier<T> task) {
    if (trace != null && Tracing.currentWithin(trace) != null) {
      return task.get();
    }
    Context context =
        trace == null ? Context.root() : Context.root().with(Span.wrap(SpanContexts.toSpan(trace)));
    return context.wrapSupplier(task).get();
  }
}
