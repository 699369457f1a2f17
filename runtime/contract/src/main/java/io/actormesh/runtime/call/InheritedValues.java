package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The optional values of a call that its handler can read and that nested calls inherit, also in
 * other clusters. They are passed on as one object, so a new value changes none of the classes that
 * create or copy a {@link CallContext}.
 *
 * @param requestId the ID of the HTTP or gRPC request that led to the call
 * @param authorities the authorities of the call's identity
 * @param chain the calls that have led to the call. In a context, it ends with the context's call.
 *     It does not leave the cluster
 * @hidden
 */
@ApiStatus.Internal
public record InheritedValues(
    @Nullable String requestId, Authorities authorities, CallChain chain) {

  public static final InheritedValues NONE = new InheritedValues(null, Authorities.NONE);

  public InheritedValues(@Nullable String requestId, Authorities authorities) {
    this(requestId, authorities, CallChain.NONE);
  }

  /** Returns whether all values are absent. */
  public boolean isEmpty() {
    return requestId == null && authorities.isEmpty() && chain.isEmpty();
  }

  /** Returns a copy with the given request ID, or this object if the ID is null. */
  public InheritedValues withRequestId(@Nullable String id) {
    return id == null ? this : new InheritedValues(id, authorities, chain);
  }

  /** Returns a copy with the given authorities, or this object if it already has them. */
  public InheritedValues withAuthorities(Authorities granted) {
    return granted.equals(authorities) ? this : new InheritedValues(requestId, granted, chain);
  }

  /** Returns a copy with the given chain, or this object if it already has it. */
  public InheritedValues withChain(CallChain calls) {
    return calls.equals(chain) ? this : new InheritedValues(requestId, authorities, calls);
  }
}
