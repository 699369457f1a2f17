package io.actormesh.runtime.host.instance;

/** A behavior without state, which any number of an instance's actors and threads may share. */
public interface ConcurrentBehavior {
  /** Handles a message on the current thread. Returns false if no function matches it. */
  boolean tryHandle(Object message);
}
