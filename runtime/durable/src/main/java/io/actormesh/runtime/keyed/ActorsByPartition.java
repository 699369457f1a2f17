package io.actormesh.runtime.keyed;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.apache.pekko.Done;

/**
 * Tracks the running entities of each partition, and stops them when their partition moves to
 * another node. This class is not thread-safe.
 */
final class ActorsByPartition<C> {

  /**
   * The minimum time for which an entity must have been idle to be stopped ahead of a partition
   * move. An entity that was used more recently would probably be started again before the move.
   */
  private static final long MIN_IDLE_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The maximum time that a partition move waits for unused entities to stop. The move then
   * proceeds to its next step, which waits for all entities.
   */
  private static final long STOP_UNUSED_TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * The time after which a partition moves without the entities that have not stopped. It exceeds
   * the 200 ms for which an entity stays after a one-way message, and is less than the 500 ms for
   * which the new owner buffers calls.
   */
  private static final long RETAIN_AFTER_NANOS = Duration.ofMillis(300).toNanos();

  /**
   * A stop request that has not completed yet.
   *
   * @param step takes the current time, stops any entities that can be stopped, and returns whether
   *     the request is complete
   * @param pollUntilNanos the time after which only the termination of an entity can advance the
   *     request
   */
  private record PendingStop(
      LongPredicate step, long pollUntilNanos, CompletableFuture<Done> done) {}

  private final Map<Integer, Set<KeyActor<C>>> byPartition = new HashMap<>();
  private final List<PendingStop> pending = new ArrayList<>();
  private final Consumer<KeyActor<C>> stop;

  /**
   * Creates an empty index.
   *
   * @param stop stops an entity; the owner must call {@link #remove} once the entity has terminated
   */
  ActorsByPartition(Consumer<KeyActor<C>> stop) {
    this.stop = stop;
  }

  void add(KeyActor<C> actor) {
    actorsIn(actor.partition).add(actor);
  }

  void remove(KeyActor<C> actor) {
    actorsIn(actor.partition).remove(actor);
  }

  boolean isEmpty(int partition) {
    return actorsIn(partition).isEmpty();
  }

  private Set<KeyActor<C>> actorsIn(int partition) {
    return byPartition.computeIfAbsent(partition, key -> new HashSet<>());
  }

  /**
   * Stops the entities of a partition that have not been used recently, and completes the future
   * when they have terminated or the wait times out.
   */
  void stopUnused(int partition, long nowNanos, CompletableFuture<Done> done) {
    Set<KeyActor<C>> actors = actorsIn(partition);
    for (KeyActor<C> actor : actors) {
      if (nowNanos - actor.lastUsedNanos >= MIN_IDLE_NANOS && actor.isIdle(nowNanos)) {
        stop.accept(actor);
      }
    }
    LongPredicate isComplete =
        now ->
            now - nowNanos >= STOP_UNUSED_TIMEOUT_NANOS
                || actors.stream().noneMatch(candidate -> candidate.stopping);
    pending.add(new PendingStop(isComplete, nowNanos + STOP_UNUSED_TIMEOUT_NANOS, done));
  }

  /**
   * Stops each entity of a partition once it has finished its calls, and completes the future when
   * all have terminated. Canceling the future ends the request.
   *
   * @param timeout the time after which entities are stopped even if they have unfinished calls
   * @param onRetained receives the keys of the entities that are slow to stop, after each change
   */
  void stopAll(
      int partition,
      long nowNanos,
      Duration timeout,
      Consumer<Set<String>> onRetained,
      CompletableFuture<Done> done) {
    Set<KeyActor<C>> actors = actorsIn(partition);
    long timeoutNanos = timeout.toNanos();
    // A released partition gains no keys, so their number identifies the set.
    AtomicInteger reported = new AtomicInteger();
    LongPredicate step =
        now -> {
          for (KeyActor<C> actor : actors) {
            if (actor.canStop(now) || now - nowNanos >= timeoutNanos) {
              stop.accept(actor);
            }
          }
          if (!actors.isEmpty()
              && now - nowNanos >= RETAIN_AFTER_NANOS
              && reported.getAndSet(actors.size()) != actors.size()) {
            onRetained.accept(actors.stream().map(actor -> actor.key).collect(toUnmodifiableSet()));
          }
          return actors.isEmpty();
        };
    pending.add(new PendingStop(step, nowNanos + Math.max(timeoutNanos, RETAIN_AFTER_NANOS), done));
  }

  boolean hasPending() {
    return !pending.isEmpty();
  }

  /**
   * Polls the pending stop requests and completes those that are done. Returns whether they must be
   * polled again even if no entity terminates.
   */
  boolean pollPending(long nowNanos) {
    for (PendingStop request : List.copyOf(pending)) {
      if (request.done().isCancelled() || request.step().test(nowNanos)) {
        pending.remove(request);
        request.done().complete(Done.getInstance());
      }
    }
    return pending.stream().anyMatch(request -> nowNanos - request.pollUntilNanos() < 0);
  }

  /**
   * Completes all pending stop requests, because the entities have terminated together with their
   * parent.
   */
  void onAllTerminated() {
    pending.forEach(request -> request.done().complete(Done.getInstance()));
    pending.clear();
  }
}
