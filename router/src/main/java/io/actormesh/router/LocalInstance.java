package io.actormesh.router;

import org.jetbrains.annotations.ApiStatus;

/**
 * The current load of an instance in the caller's JVM. Unlike a load report, it is never stale. Its
 * methods are thread-safe and do not allocate.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface LocalInstance {
  /** Returns whether local callers should prefer this instance to remote instances. */
  default boolean isPreferred() {
    return true;
  }

  /** Returns the number of queued and running calls, from all callers. */
  int calls();

  /** Returns the time for which a new call is expected to queue. */
  long queueingNanos(long nowNanos);

  /** Returns the typical run time of the latest call's handler, divided by the number of actors. */
  long runNanos();

  /** Returns the typical time from the start of the latest call's handler until its reply. */
  long serviceNanos();

  /**
   * Returns whether an open call, or the latest completed calls, took far longer than is typical.
   */
  boolean hasStraggler();
}
