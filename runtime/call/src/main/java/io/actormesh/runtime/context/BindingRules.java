package io.actormesh.runtime.context;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Names the caller of the application's calls on one node, and rejects unbound ones. Thread-safe.
 */
public final class BindingRules {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(BindingRules.class);

  private final String node;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  public BindingRules(String node) {

    this.node = node;
  }

  /**
   * Returns the owner of a client, or else the service that uses the node's client, or the node.
   */
  public String callerOf(@Nullable String owner) {
    if (owner != null && !owner.equals(node)) {
      return owner;
    }

    WorkScope scope = WorkScope.current();
    String service = scope == null ? null : scope.service();
    return service == null || service.isEmpty() ? node : service;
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
            + " was not sent, because its client is not bound to a request. Write "
            + line
            + ". If the call belongs to no request, write asService() instead. See docs/concepts/request-context.md";
    IllegalStateException failure = new IllegalStateException(message);
    if (logged.add(message)) {
      LOG.error("An unbound call has failed. This error is logged once.", failure);
    }
    return failure;
  }
}
