package io.actormesh.runtime.context;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.config.ContextModes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Applies the {@code context} settings to the application's calls on one node. Thread-safe. */
public final class BindingRules {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(BindingRules.class);

  private final ContextModes modes;
  private final String node;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  public BindingRules(ContextModes modes, String node) {
    this.modes = modes;
    this.node = node;
  }

  /**
   * Returns the owner of a client, or else the service that uses the node's client, or the node.
   */
  public String callerOf(@Nullable String owner) {
    if (owner != null && !owner.equals(node)) {
      return owner;
    }
    CallContext context = AmbientContext.unguarded();
    WorkScope scope = WorkScope.current();
    String service = context != null ? context.service() : scope == null ? null : scope.service();
    return service == null || service.isEmpty() ? node : service;
  }

  /** Returns whether only bindings count for a call that the current thread makes. */
  public boolean isExplicit(@Nullable String owner) {
    WorkScope scope = WorkScope.current();
    return (scope != null && scope.isExplicit()) || modes.isExplicit(callerOf(owner));
  }

  /** Returns the exception for an unbound call. It is logged too, because a future can hide it. */
  public IllegalStateException unbound(@Nullable String owner, String target) {
    String caller = callerOf(owner);
    String line =
        "client.onBehalfOf(replyTo), or clients.onBehalfOf(replyTo) for any kind of client";
    if (MeshCaller.isIngress(caller)) {
      line = "context.withRequest(request -> ... client.forRequest(request) ...)";
    } else if (caller.equals(node)) {
      line =
          "client.onBehalfOf(replyTo) in a handler, or client.forRequest(request) with a MeshRequest";
    }
    String message =
        "The call from "
            + caller
            + " to "
            + target
            + " was not sent, because its client is not bound to a request (context = explicit). Write "
            + line
            + ". If the call belongs to no request, write asService() instead. See docs/reference/request-context.md";
    IllegalStateException failure = new IllegalStateException(message);
    if (logged.add(message)) {
      LOG.error("An unbound call has failed. This error is logged once.", failure);
    }
    return failure;
  }
}
