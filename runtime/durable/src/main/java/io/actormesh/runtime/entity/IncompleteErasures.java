package io.actormesh.runtime.entity;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.entity.EntityRequest.Reply;
import io.actormesh.runtime.failure.StageFailures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes the interrupted erasures of a service's keys that this node holds. Thread-safe. */
final class IncompleteErasures {

  private static final Logger LOG = LoggerFactory.getLogger(IncompleteErasures.class);
  private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final String service;
  private final LocalEntities entities;
  private final Ticker ticker;
  private final AtomicBoolean running = new AtomicBoolean();

  /** The time of the last request for each key whose caller is still continuing its erasure. */
  private final Map<String, Long> requested = new ConcurrentHashMap<>();

  private volatile long dueNanos;
  private volatile boolean failing;

  IncompleteErasures(String service, LocalEntities entities, Ticker ticker) {
    this.service = service;
    this.entities = entities;
    this.ticker = ticker;
    this.dueNanos = ticker.nowNanos() + INTERVAL_NANOS;
  }

  /** Leaves a key to its caller, whose result would otherwise lack the rows of other runs. */
  void onRequest(String key) {
    requested.put(key, ticker.nowNanos());
  }

  void onRequestEnded(String key, Reply reply) {
    if (!reply.continuesErasure()) {
      requested.remove(key);
    }
  }

  /** Starts a pass if one is due. Does not block. */
  void poll() {
    if (ticker.nowNanos() - dueNanos < 0
        || !entities.ownership().holdsLease()
        || !running.compareAndSet(false, true)) {
      return;
    }
    var unused =
        CompletableFuture.supplyAsync(
                () -> entities.stored().get().database().incompleteErasures(service),
                entities.blocking())
            // The check of the database reports an outage.
            .exceptionally(outage -> List.of())
            .thenCompose(this::resume)
            .whenComplete(
                (ended, failure) -> {
                  dueNanos = ticker.nowNanos() + (Boolean.TRUE.equals(ended) ? INTERVAL_NANOS : 0);
                  running.set(false);
                });
  }

  /** Returns whether no erasure can continue immediately. */
  private CompletionStage<Boolean> resume(List<String> keys) {
    CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
    requested.values().removeIf(nanos -> ticker.nowNanos() - nanos > INTERVAL_NANOS);
    for (String key : keys) {
      if (entities.ownership().serves(key) && !requested.containsKey(key)) {
        all =
            all.thenCompose(
                earlier ->
                    entities
                        .resumeErasure(key)
                        .thenApply(reply -> onReply(key, reply))
                        .exceptionally(this::onFailure)
                        .thenApply(ended -> earlier && ended));
      }
    }
    if (keys.isEmpty()) {
      failing = false;
    }
    return all;
  }

  private boolean onReply(String key, Reply reply) {
    if (reply.count() > 0) {
      EntityServer.auditErasure(service, key, null, reply);
    }
    return !reply.continuesErasure();
  }

  private boolean onFailure(Throwable failure) {
    if (!failing) {
      failing = true;
      LOG.warn(
          "Failed to continue an erasure of service {}; retrying every 10 s: {}",
          service,
          StageFailures.unwrap(failure).getMessage());
    }
    return true;
  }
}
