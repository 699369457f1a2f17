package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Keeps the identity of a call in SLF4J's MDC while the application's code handles it.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class LogContext {
  private LogContext() {}

  /** Sets the entries of the MDC, and returns the context whose entries they replace. */
  @SuppressWarnings("ReferenceEquality") // The comparison only saves work.
  public static @Nullable CallContext show(@Nullable CallContext context) {
    AmbientContext.State state = AmbientContext.STATE.get();
    CallContext previous = state.logged;
    if (previous != context) {
      state.logged = context;
      replace(previous, context);
    }
    return previous;
  }

  private static void replace(@Nullable CallContext old, @Nullable CallContext next) {
    if (old != null) {
      MDC.remove("service");
      MDC.remove("operation");
      if (old.requestId() != null) {
        MDC.remove("requestId");
      }
      if (old.trace() != null) {
        MDC.remove("traceId");
      }
    }
    if (next != null) {
      MDC.put("service", next.service());
      MDC.put("operation", next.operation());
      if (next.requestId() != null) {
        MDC.put("requestId", next.requestId());
      }
      if (next.trace() != null) {
        MDC.put("traceId", next.trace().traceId());
      }
    }
  }
}
