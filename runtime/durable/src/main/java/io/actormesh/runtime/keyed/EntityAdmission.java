package io.actormesh.runtime.keyed;

import io.actormesh.runtime.host.instance.KeyedMessage;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides when a durable entity may start, by the node's heap and recovery permits. Only the parent
 * of the entities uses an instance, except for {@link #onRecoveryEnded}.
 */
final class EntityAdmission<C> {

  /** The requests to the parent. */
  enum Request implements KeyedMessage {
    PASSIVATE_EXCESS,
    START_WAITING
  }

  private final String service;
  private final EntityMemory memory;
  private final EntityMemory.Share share;
  private final RecoveryPermits permits;
  private final IdleActors<C> idleActors;
  private final Consumer<KeyedMessage> parent;
  private final Set<KeyActor<C>> waiting = new LinkedHashSet<>();
  private volatile boolean anyWaiting;

  EntityAdmission(
      String service,
      DurableLimits limits,
      IdleActors<C> idleActors,
      Consumer<KeyedMessage> parent) {
    this.service = service;
    this.memory = limits.memory();
    this.permits = limits.recoveries();
    this.idleActors = idleActors;
    this.parent = parent;
    this.share = memory.join(() -> parent.accept(Request.PASSIVATE_EXCESS));
    permits.join(service);
  }

  /** Passivates idle entities if the heap requires it, and returns whether another one fits. */
  boolean tryMakeRoom(long now) {
    memory.poll();
    if (memory.isExceeded()) {
      passivateExcess(now);
    }
    return memory.tryAdmit();
  }

  int heapLimit() {
    return memory.limit();
  }

  void passivateExcess(long now) {
    int wanted = share.excess();
    share.onPassivated(wanted, idleActors.evictDurable(wanted, now));
  }

  /** Takes a permit for the recovery of an entity, or queues the entity and returns false. */
  boolean tryRecover(KeyActor<C> actor) {
    // The flag is set first, so that a recovery that ends in between reports its permit.
    anyWaiting = true;
    if (waiting.isEmpty() && permits.tryAcquire(service)) {
      anyWaiting = false;
      return true;
    }
    waiting.add(actor);
    return false;
  }

  /** Returns a permit. Any thread may call this method. */
  void onRecoveryEnded() {
    permits.release(service);
    if (anyWaiting) {
      parent.accept(Request.START_WAITING);
    }
  }

  /**
   * Starts queued entities while permits are free.
   *
   * @param start returns whether the entity still had to start, and has taken over the permit
   */
  void startWaiting(Predicate<KeyActor<C>> start) {
    while (!waiting.isEmpty() && permits.tryAcquire(service)) {
      Iterator<KeyActor<C>> oldest = waiting.iterator();
      KeyActor<C> actor = oldest.next();
      oldest.remove();
      if (!start.test(actor)) {
        permits.release(service);
      }
    }
    anyWaiting = !waiting.isEmpty();
  }

  /** Removes and returns the queued entities of a partition. */
  List<KeyActor<C>> removeWaiting(int partition) {
    List<KeyActor<C>> removed =
        waiting.stream().filter(actor -> actor.partition == partition).toList();
    removed.forEach(waiting::remove);
    return removed;
  }

  /** Adds to the number of entities that are running and not stopping. */
  void count(int entities) {
    share.add(entities);
  }

  void close() {
    share.close();
  }
}
