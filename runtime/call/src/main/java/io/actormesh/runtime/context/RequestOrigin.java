package io.actormesh.runtime.context;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.tracing.MeshSpan;
import org.jspecify.annotations.Nullable;

/** A request for which work runs. Implementations are thread-safe. */
public interface RequestOrigin {
  CallContext context();

  @SuppressWarnings("ReferenceEquality") // An equal context may belong to another request.
  default boolean isSameRequest(RequestOrigin other) {
    return context() == other.context();
  }

  /**
   * Returns whether the caller is known to be still waiting, so that its deadline still applies.
   */
  default boolean isAwaited() {
    return false;
  }

  /** Returns whether the reply has been sent, or is ready and about to be sent. */
  default boolean isAnswered() {
    return false;
  }

  /** Returns whether the caller has stopped waiting without a reply from the application. */
  default boolean isAbandoned() {
    return false;
  }

  /** Returns the span of the request, or null if it is not traced. */
  default @Nullable MeshSpan span() {
    return null;
  }
}
