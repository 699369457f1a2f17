package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The runtime dependencies of a node's links.
 *
 * @param loops the event loops that run the links; the links do not shut them down
 * @param ticker the clock for deadlines and heartbeat timeouts
 * @param random the source of jitter for reconnects; backoff accesses it under a lock
 * @param stateListener the listener that is notified when the state of a link changes
 * @param observer the observer that records link metrics
 * @param faults the network faults injected by a test, or null if fault injection is disabled
 */
public record LinkEnvironment(
    LinkLoops loops,
    Ticker ticker,
    RandomGenerator random,
    LinkStateListener stateListener,
    LinkObserver observer,
    @Nullable NetworkFaults faults) {

  /** Creates an environment without fault injection. */
  public LinkEnvironment(
      LinkLoops loops,
      Ticker ticker,
      RandomGenerator random,
      LinkStateListener stateListener,
      LinkObserver observer) {
    this(loops, ticker, random, stateListener, observer, null);
  }
}
