package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The optional values of a call that its handler can read and that nested calls inherit, also in
 * other clusters. They are passed on as one object, so a new value changes none of the classes that
 * create or copy a {@link CallContext}.
 *
 * @param requestId the ID of the HTTP or gRPC request that led to the call
 * @hidden
 */
@ApiStatus.Internal
public record InheritedValues(@Nullable String requestId) {

  public static final InheritedValues NONE = new InheritedValues(null);

  /** Returns whether all values are absent. */
  public boolean isEmpty() {
    return requestId == null;
  }

  /** Returns a copy with the given request ID, or this object if the ID is null. */
  public InheritedValues withRequestId(@Nullable String id) {
    return id == null ? this : new InheritedValues(id);
  }
}
