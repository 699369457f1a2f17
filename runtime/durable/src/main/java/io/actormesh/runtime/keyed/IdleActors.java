package io.actormesh.runtime.keyed;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Selects the entities to passivate. This class is not thread-safe. */
final class IdleActors<C> {

  /** The number of times that each entity is checked per idle timeout. */
  private static final int SCANS_PER_IDLE_TIMEOUT = 4;

  /**
   * The number of steps into which a full scan is divided. Scanning a million entities at once
   * would delay calls by about a second.
   */
  private static final int STEPS_PER_SCAN = 50;

  private static final Duration MIN_STEP_INTERVAL = Duration.ofMillis(10);

  /**
   * The number of entities that are considered for eviction when the maximum number of entities is
   * reached.
   */
  private static final int EVICTION_SAMPLE_SIZE = 8;

  /** The number of consecutive samples without an idle entity after which all count as busy. */
  private static final int MAX_MISSES = 128;

  private final Map<String, KeyActor<C>> actors;
  private final Duration idleAfter;
  private final Consumer<KeyActor<C>> stop;
  private final Duration stepInterval;

  /** The fraction of all entities that each invocation of {@link #passivateIdle} checks. */
  private final double stepFraction;

  /**
   * Creates a passivation policy for the given entities.
   *
   * @param actors the entities by key, in insertion order
   */
  IdleActors(Map<String, KeyActor<C>> actors, Duration idleAfter, Consumer<KeyActor<C>> stop) {
    this.actors = actors;
    this.idleAfter = idleAfter;
    this.stop = stop;
    Duration scanInterval = idleAfter.dividedBy(SCANS_PER_IDLE_TIMEOUT);
    Duration nominalInterval = scanInterval.dividedBy(STEPS_PER_SCAN);
    this.stepInterval =
        nominalInterval.compareTo(MIN_STEP_INTERVAL) < 0 ? MIN_STEP_INTERVAL : nominalInterval;
    this.stepFraction = Math.min(1, (double) stepInterval.toNanos() / scanInterval.toNanos());
  }

  /** Returns the interval between invocations of {@link #passivateIdle}. */
  Duration stepInterval() {
    return stepInterval;
  }

  /**
   * Checks the next portion of the entities, and stops those that have exceeded the idle timeout.
   */
  void passivateIdle(long now) {
    long count = (long) Math.ceil(stepFraction * actors.size());
    for (KeyActor<C> actor : actors.values().stream().limit(count).toList()) {
      // isIdle() is evaluated first because it also removes terminated streams, which would
      // otherwise accumulate for a key in constant use.
      boolean idle = actor.isIdle(now) && now - actor.lastUsedNanos >= idleAfter.toNanos();
      if (idle) {
        stop.accept(actor);
      }
      actors.remove(actor.key);
      if (!idle || actor.actor != null) {
        // Reinsert the entity at the end of the map, so that the next step checks different
        // entities.
        actors.put(actor.key, actor);
      }
    }
  }

  /** Stops an idle entity that has not been used recently, if one is found. */
  void evictOne(long now) {
    var unused = tryEvict(candidate -> true, now);
  }

  /** Stops up to {@code count} idle entities whose state is stored, and returns their number. */
  int evictDurable(int count, long now) {
    int stopped = 0;
    int maxMisses = Math.min(MAX_MISSES, actors.size() / EVICTION_SAMPLE_SIZE + 1);
    for (int misses = 0; stopped < count && misses < maxMisses; ) {
      if (tryEvict(KeyActor::isDurable, now)) {
        stopped++;
        misses = 0;
      } else {
        misses++;
      }
    }
    return stopped;
  }

  /**
   * Stops the least recently used idle entity among the first eight in the map. The sampled
   * entities move to the end of the map. This approximates LRU eviction without reordering the map
   * on every call, which becomes more expensive as the map grows.
   */
  private boolean tryEvict(Predicate<KeyActor<C>> eligible, long now) {
    KeyActor<C> longestIdle = null;
    for (KeyActor<C> candidate : actors.values().stream().limit(EVICTION_SAMPLE_SIZE).toList()) {
      actors.remove(candidate.key);
      actors.put(candidate.key, candidate);
      if (candidate.actor != null
          && !candidate.stopping
          && eligible.test(candidate)
          && (longestIdle == null || candidate.lastUsedNanos - longestIdle.lastUsedNanos < 0)
          && candidate.isIdle(now)) {
        longestIdle = candidate;
      }
    }
    if (longestIdle != null) {
      stop.accept(longestIdle);
    }
    return longestIdle != null;
  }
}
