package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.link.BatchWindow;
import io.actormesh.runtime.link.DeferredWakeUps;
import io.actormesh.runtime.policy.ExecutionModel;
import java.util.List;

/**
 * Issues run tokens to the actors of an instance while calls are queued, permits are available and
 * this node holds the lease to run the service. This class is thread-safe.
 *
 * <p>Any thread that enqueues a call, releases a permit or consumes a token then tries to issue the
 * next token. Each thread reads the shared state only after publishing its own change, so no call
 * is left without a token.
 */
final class TokenIssuer {

  private final ServiceContext service;
  private final InstanceLoad load;
  private final BatchWindow window = new BatchWindow(() -> {});
  private final Runnable issueBurst = this::issueBurst;
  private volatile List<InstanceActor> targets = List.of();
  private volatile boolean paused;

  TokenIssuer(ServiceContext service, InstanceLoad load) {
    this.service = service;
    this.load = load;
  }

  /** Directs all subsequent tokens to the first of the given actors that is free. */
  void direct(List<InstanceActor> actors) {
    targets = actors;
  }

  List<InstanceActor> targets() {
    return targets;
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
    if (service.keyed() || service.policy().execution() == ExecutionModel.BLOCKING) {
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
    List<InstanceActor> actors = targets;
    int missing =
        actors.size() == 1 ? calls - actors.get(0).tokens() : Math.min(calls, actors.size());
    for (; missing > 0; missing--) {
      issue();
    }
  }

  /** Returns the number of queued calls for which a permit is available. */
  int runnableCalls() {
    return Math.min(load.queued(), load.freePermits());
  }

  /** Issues one token if more calls can run than there are outstanding tokens. */
  void issue() {
    List<InstanceActor> actors = targets;
    boolean sole = actors.size() == 1;
    // The parent actor of a keyed service claims many calls per token, so one token is sufficient.
    int wanted = sole && !service.keyed() ? runnableCalls() : Math.min(1, runnableCalls());
    for (int i = 0; wanted > 0 && i < actors.size(); i++) {
      InstanceActor actor = actors.get(i);
      // The lease is checked last, because that check reads the clock.
      if ((sole || !actor.busy)
          && actor.tokens() < wanted
          && checkLease()
          && actor.tryIssue(wanted)) {
        return;
      }
    }
  }

  /**
   * Issues a token that was withheld because this node did not hold the lease. The deadline sweep
   * calls this periodically, because there is no notification when the lease is regained. It also
   * takes over the deferred work of an event loop that is blocked or has terminated.
   */
  void resume() {
    window.close();
    List<InstanceActor> actors = targets;
    if (paused || actors.size() != 1 || actors.get(0).tokens() == 0) {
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
