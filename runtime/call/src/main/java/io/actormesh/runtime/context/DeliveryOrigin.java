package io.actormesh.runtime.context;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.tracing.MeshSpan;
import org.jspecify.annotations.Nullable;

/** One attempt to deliver an event or a topic message, or to run a workflow step. */
record DeliveryOrigin(CallContext context, @Nullable MeshSpan span) implements RequestOrigin {

  /** Compares the deliveries, because a subscription logs as its relay but calls as its service. */
  @Override
  @SuppressWarnings("ReferenceEquality") // Each attempt has its own object.
  public boolean isSameRequest(RequestOrigin other) {
    return context.delivery() == other.context().delivery();
  }
}
