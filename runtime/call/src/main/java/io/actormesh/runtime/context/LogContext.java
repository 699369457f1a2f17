package io.actormesh.runtime.context;

import io.actormesh.runtime.call.CallContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Keeps the identity of a call in SLF4J's MDC while the application's code handles it. */
final class LogContext {
  private LogContext() {}

  /** Replaces the entries of one context with those of another, and leaves all others alone. */
  static void replace(@Nullable CallContext old, @Nullable CallContext next) {
    if (next != null) {
      MDC.put("service", next.service());
      MDC.put("operation", next.operation());
    } else if (old != null) {
      MDC.remove("service");
      MDC.remove("operation");
    }
    if (next != null && next.requestId() != null) {
      MDC.put("requestId", next.requestId());
    } else if (old != null && old.requestId() != null) {
      MDC.remove("requestId");
    }
    if (next != null && next.trace() != null) {
      MDC.put("traceId", next.trace().traceId());
    } else if (old != null && old.trace() != null) {
      MDC.remove("traceId");
    }
  }
}
