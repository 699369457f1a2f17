package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.BindingRules;
import io.actormesh.runtime.context.Continuation;
import io.actormesh.runtime.context.Framework;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The source of the parent request for a client's calls.
 *
 * @param rules the node's rules, or null for a client of the runtime, which needs no binding
 * @param request the request, or null if the client is unbound
 * @hidden
 */
@ApiStatus.Internal
public record RequestBinding(@Nullable BindingRules rules, @Nullable MeshRequest request) {
  public static final RequestBinding INTERNAL = new RequestBinding(null, null);

  /** Returns a binding to a request, which must be known. */
  public RequestBinding to(MeshRequest bound) {
    requireNonNull(bound, "request").requireKnown();
    return new RequestBinding(rules, bound);
  }

  /** Throws if a call from the current thread needs a binding and has none. */
  public void require(@Nullable String owner, String target) {
    if (request == null && rules != null && rules.isExplicit(owner)) {
      throw rules.unbound(owner, target);
    }
  }

  /** Returns the parent of a call from the current thread, or null. */
  public @Nullable CallContext parent() {
    return request == null ? Framework.currentContext() : request.contextOf(request.origin());
  }

  /** Returns whether the calls are declared to belong to no request. */
  boolean isNone() {
    return request != null && request.origin() == null;
  }

  /** Returns the binding for a serialized reference. A request is valid only in its own JVM. */
  RequestBinding forOtherNodes() {
    return new RequestBinding(rules, isNone() ? MeshRequest.none() : null);
  }

  /** Returns a hash of the user and the request ID, which makes their actor references unequal. */
  int userHash() {
    CallContext bound = request == null ? null : parent();
    return bound == null || bound.identity() == null
        ? 0
        : Objects.hash(bound.identity(), bound.requestId());
  }

  Continuation continuation(@Nullable String owner) {
    return Continuation.of(
        rules != null && rules.isExplicit(owner), request == null ? null : request.origin());
  }
}
