package io.actormesh.runtime.keyed;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;

/**
 * Tracks the suspended keys of a service and buffers their calls. A key is suspended while its
 * entity is being passivated or erased, and no actor may be started for it during that time. Used
 * only by the thread of {@link KeyedActors}.
 */
final class KeySuspensions<C> {

  /** How long an actor may take to finish its calls before it is stopped anyway. */
  static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  /**
   * The time after which the wait for an actor fails. It is shorter than the 15 s after which an
   * entity operation times out, so that its caller learns the cause.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  /** The callback that stops the actors of suspended keys. */
  interface Actors {

    /**
     * Stops a key's actor if it has finished its calls, or if {@code force} is true.
     *
     * @return whether the key has neither an actor nor calls
     */
    boolean tryStop(String key, boolean force);
  }

  private static final class Suspension<C> {
    final long startNanos;
    final List<CompletableFuture<Done>> waitingForStop = new ArrayList<>();
    final ArrayDeque<Delivery<C>> calls = new ArrayDeque<>();

    /** The number of operations that have currently suspended this key. */
    int holders;

    Suspension(long startNanos) {
      this.startNanos = startNanos;
    }
  }

  private final Map<String, Suspension<C>> byKey = new HashMap<>();

  /**
   * Suspends a key until {@link #resume} is called. The future completes when the key has no actor,
   * and fails with a {@link StuckEntityException} if the actor does not stop.
   */
  void suspend(String key, CompletableFuture<Done> stopped, long nowNanos) {
    Suspension<C> suspension = byKey.computeIfAbsent(key, any -> new Suspension<>(nowNanos));
    suspension.holders++;
    suspension.waitingForStop.add(stopped);
  }

  boolean isSuspended(String key) {
    return !byKey.isEmpty() && byKey.containsKey(key);
  }

  /**
   * Buffers a call for a suspended key. Returns false if {@code maxCalls} calls are already
   * buffered.
   */
  boolean tryHold(String key, Delivery<C> delivery, int maxCalls) {
    Suspension<C> suspension = byKey.get(key);
    return suspension != null
        && suspension.calls.size() < maxCalls
        && suspension.calls.add(delivery);
  }

  /**
   * Releases one suspension of a key. Returns the buffered calls if this was the last suspension,
   * or an empty list otherwise.
   */
  List<Delivery<C>> resume(String key) {
    Suspension<C> suspension = byKey.get(key);
    if (suspension == null || --suspension.holders > 0) {
      return List.of();
    }
    byKey.remove(key);
    return List.copyOf(suspension.calls);
  }

  /**
   * Stops the actor of each suspended key once it has finished its calls or exceeded the grace
   * period. Returns whether any suspension is still waiting for an actor or calls.
   */
  boolean stopActors(Actors actors, long nowNanos) {
    boolean pending = false;
    for (Map.Entry<String, Suspension<C>> entry : byKey.entrySet()) {
      Suspension<C> suspension = entry.getValue();
      long elapsedNanos = nowNanos - suspension.startNanos;
      if (actors.tryStop(entry.getKey(), elapsedNanos >= GRACE_PERIOD.toNanos())) {
        suspension.waitingForStop.forEach(stopped -> stopped.complete(Done.getInstance()));
        suspension.waitingForStop.clear();
      } else if (elapsedNanos >= STOP_TIMEOUT.toNanos()) {
        suspension.waitingForStop.forEach(
            stopped -> stopped.completeExceptionally(new StuckEntityException(STOP_TIMEOUT)));
        suspension.waitingForStop.clear();
      } else {
        pending = true;
      }
    }
    return pending;
  }
}
