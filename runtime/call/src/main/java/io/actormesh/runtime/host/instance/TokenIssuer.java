package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.link.BatchWindow;
import io.actormesh.runtime.link.DeferredWakeUps;
import io.actormesh.runtime.policy.ExecutionModel;
import org.jspecify.annotations.Nullable;

/**
 * Issues run tokens to the actor of an instance while calls are queued, permits are available and
 * this node holds the lease to run the service. This class is thread-safe.
 */
final class TokenIssuer {

  private final ServiceContext service;
  private final InstanceLoad load;
  private final BatchWindow window = new BatchWindow(() -> {});
  private final Runnable issueBurst = this::issueBurst;
  private volatile @Nullable InstanceActor target;
  private volatile boolean paused;

  TokenIssuer(ServiceContext service, InstanceLoad load) {
    this.service = service;
    this.load = load;
  }

  /** Directs all subsequent tokens to the given actor. No tokens are issued while it is null. */
  void direct(@Nullable InstanceActor actor) {
    target = actor;
  }

  @Nullable InstanceActor target() {
    return target;
  }

  private @Nullable RunTokens tokens() {
    InstanceActor actor = target;
    return actor == null ? null : actor.tokens;
  }

  /** Records that the actor has taken a token from its mailbox. */
  void onReceived() {
    RunTokens current = tokens();
    if (current != null) {
      current.onReceived();
    }
  }

  /** Returns the window in which the replies to a burst of calls are collected. */
  BatchWindow window() {
    return window;
  }

  /**
   * Issues a token for a call that has just been queued. An event loop first queues the other calls
   * that it has read, so that a burst wakes the actor's thread only once.
   */
  void onQueued(HostedCall<?> call, long nowNanos) {
    // The token of a one-way call must be in the mailbox by the time the caller sends the actor
    // another message. Keyed services batch their deliveries themselves.
    if (service.keyed() || service.policy().execution() != ExecutionModel.DISPATCHER) {
      issue();
    } else if (call.promised()) {
      // Earlier calls whose tokens are still deferred would otherwise take this call's token.
      issueMissing(runnableCalls());
    } else {
      DeferredWakeUps.submit(issueBurst, nowNanos);
    }
  }

  private void issueBurst() {
    int calls = runnableCalls();
    window.openFor(calls);
    issueMissing(calls);
  }

  private void issueMissing(int calls) {
    RunTokens current = tokens();
    for (int missing = current == null ? 0 : calls - current.outstanding();
        missing > 0;
        missing--) {
      issue();
    }
  }

  /** Returns the number of queued calls for which a permit is available. */
  int runnableCalls() {
    return Math.min(load.queued(), load.freePermits());
  }

  /** Issues one token if more calls can run than there are outstanding tokens. */
  void issue() {
    RunTokens current = tokens();
    if (current == null) {
      return;
    }
    int runnable = runnableCalls();
    // The parent actor of a keyed service claims many calls per token, so one token is sufficient.
    int wanted = service.keyed() ? Math.min(1, runnable) : runnable;
    // The lease is checked last, because that check reads the clock.
    if (current.outstanding() < wanted && checkLease()) {
      current.issue(wanted);
    }
  }

  /**
   * Issues a token that was withheld because this node did not hold the lease. The deadline sweep
   * calls this periodically, because there is no notification when the lease is regained. It also
   * takes over the deferred work of an event loop that is blocked or has terminated.
   */
  void resume() {
    window.close();
    RunTokens current = tokens();
    if (paused || (current != null && current.outstanding() == 0)) {
      issue();
    }
  }

  /**
   * Returns whether this node holds the lease to run the service. If it does not, {@link #resume}
   * checks again later.
   */
  boolean checkLease() {
    boolean holdsLease = service.holdsLease();
    // The field is written only when its value changes, to avoid contention between the threads
    // that handle calls.
    if (paused == holdsLease) {
      paused = !holdsLease;
    }
    return holdsLease;
  }
}
