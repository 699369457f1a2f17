package io.actormesh.runtime.entity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Defers a handler's erasure of its own key until the handler has succeeded. An immediate erasure
 * would wait for the event that is being handled, or would lose it if the handler then failed.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SelfErasure {
  private final String service;
  private final String key;

  @GuardedBy("this") private @Nullable RoutedEntities requested;

  @GuardedBy("this") private boolean closed;

  public SelfErasure(String service, String key) {
    this.service = service;
    this.key = key;
  }

  /** Returns an entity API whose erasure of the handler's key is deferred. */
  public Entities intercept(Entities entities) {
    return entities instanceof RoutedEntities routed && routed.service().equals(service)
        ? routed.deferring(erased -> tryDefer(routed, erased))
        : entities;
  }

  private synchronized boolean tryDefer(RoutedEntities entities, String erased) {
    boolean deferred = !closed && erased.equals(key);
    if (deferred) {
      requested = entities;
    }
    return deferred;
  }

  /** Performs a requested erasure, which also acknowledges the consumer's last event. */
  public synchronized CompletionStage<Integer> runIfRequested(
      String consumer, long sequenceNumber) {
    closed = true;
    return requested == null
        ? CompletableFuture.completedStage(0)
        : requested.eraseAfter(key, consumer, sequenceNumber);
  }
}
