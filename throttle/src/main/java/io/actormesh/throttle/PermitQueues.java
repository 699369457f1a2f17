package io.actormesh.throttle;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The {@link PermitQueue}s of all limiters that running streams use. The queues are kept outside
 * the limiters, so that every implementation of {@link Limiter} has one. A queue is removed when
 * its last stream stops.
 */
final class PermitQueues {

  /** A limiter, which is compared by identity, and one of its callers. */
  private record Key(Limiter limiter, int caller) {

    /** Returns a key that ignores the caller if the limiter is known to ignore it. */
    static Key of(Limiter limiter, int caller) {
      boolean oneLimit = limiter instanceof RateLimiter || limiter instanceof ConcurrencyLimiter;
      return new Key(limiter, oneLimit ? 0 : caller);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && key.limiter == limiter && key.caller == caller;
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(limiter) + caller;
    }
  }

  /** A queue and the number of streams that use it. */
  private record Usage(PermitQueue queue, int streams) {}

  private static final ConcurrentMap<Key, Usage> QUEUES = new ConcurrentHashMap<>();

  private PermitQueues() {}

  /** Returns the caller's queue. Each call must be followed by one call to {@link #leave}. */
  static PermitQueue join(Limiter limiter, int caller) {
    return QUEUES.compute(
            Key.of(limiter, caller),
            (key, usage) ->
                usage == null
                    ? new Usage(new PermitQueue(limiter), 1)
                    : new Usage(usage.queue, usage.streams + 1))
        .queue;
  }

  static void leave(Limiter limiter, int caller) {
    QUEUES.computeIfPresent(
        Key.of(limiter, caller),
        (key, usage) -> usage.streams == 1 ? null : new Usage(usage.queue, usage.streams - 1));
  }

  /** Passes released capacity to the caller's waiting streams, if there are any. */
  static void onRelease(Limiter limiter, int caller) {
    Usage usage = QUEUES.get(Key.of(limiter, caller));
    if (usage != null) {
      usage.queue.grant();
    }
  }
}
