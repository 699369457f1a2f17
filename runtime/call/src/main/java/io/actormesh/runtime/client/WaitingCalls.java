package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.time.Timers;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The queue of calls that wait for an endpoint of one service. Waiting calls are checked every 20
 * ms and whenever the endpoints change. A call resumes when an endpoint becomes available, and
 * fails when its deadline expires or its {@link EndpointWaitRule} stops the wait. This class is
 * thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class WaitingCalls {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * The polling interval while calls to the service fail fast. The queue is then empty, but polling
   * continues in order to detect when an endpoint becomes available.
   */
  private static final Duration FAIL_FAST_POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * A waiting call.
   *
   * @param version the version of the endpoint set when the call started to wait
   */
  record Waiter(
      Call<?> call, long version, long sinceNanos, Consumer<Call<?>> onResume, Share share) {}

  private final ServiceRoute route;
  private final EndpointWaitRule relocationRule;
  private final EndpointWaitRule readinessRule;
  private final SharedLimit moving;
  private final SharedLimit pending;
  private final Timers timers;
  private final List<Waiter> waiting = new ArrayList<>();
  private boolean pollScheduled;
  private boolean listening;
  private boolean closed;

  /**
   * Creates an empty queue.
   *
   * @param relocationRule the rule for singleton and keyed services, where only one node can serve
   *     a call
   * @param readinessRule the rule for all other services
   */
  public WaitingCalls(
      ServiceRoute route,
      EndpointWaitRule relocationRule,
      EndpointWaitRule readinessRule,
      Timers timers,
      Consumer<LimitHolder> holders) {
    this.moving =
        new SharedLimit(
            "throttle.moving-calls",
            relocationRule::maxWaitingCalls,
            relocationRule::hasAutoLimit,
            holders);
    this.pending =
        new SharedLimit(
            "throttle.caller-pending",
            readinessRule::maxWaitingCalls,
            readinessRule::hasAutoLimit,
            holders);
    this.route = route;
    this.relocationRule = relocationRule;
    this.readinessRule = readinessRule;
    this.timers = timers;
  }

  /**
   * Returns whether a call that found no endpoint should wait, because an endpoint may become
   * available soon.
   */
  public boolean shouldWait(Call<?> call) {
    EndpointSet endpoints = route.endpoints();
    return !isExcludedByRules(call, endpoints) && rule().shouldWait(call, endpoints);
  }

  /**
   * Returns whether the service has endpoints but traffic rules exclude all of them for this call.
   */
  private boolean isExcludedByRules(Call<?> call, EndpointSet endpoints) {
    if (route.isKeyed()) {
      // Traffic rules do not apply to keyed services. If a call finds no endpoint, its key is
      // moving between nodes.
      return false;
    }
    for (Endpoint endpoint : endpoints.endpoints()) {
      if (route.canReach(endpoint, call)) {
        return false;
      }
    }
    return !endpoints.endpoints().isEmpty();
  }

  /** Returns the number of waiting calls. */
  public int size() {
    synchronized (waiting) {
      return waiting.size();
    }
  }

  /**
   * Queues a call until an endpoint is available. Fails the call immediately if the queue is full
   * or closed, or if calls to the service fail fast.
   *
   * @param onResume the callback that picks an endpoint for the call again
   */
  public void add(Call<?> call, Consumer<Call<?>> onResume) {
    EndpointWaitRule rule = rule();
    if (rule.isFailingFast()) {
      rule.fail(call, route.endpoints(), EndpointWaitRule.FailureReason.UNAVAILABLE);
      return;
    }
    EndpointSet endpoints = route.endpoints();
    long now = timers.nowNanos();
    EndpointWaitRule.FailureReason failureReason = null;
    synchronized (waiting) {
      rule.update(endpoints, now);
      if (closed) {
        failureReason = EndpointWaitRule.FailureReason.UNAVAILABLE;
      } else {
        Share share = limit().tryAcquire(call, 1, now);
        if (share == null) {
          failureReason = EndpointWaitRule.FailureReason.QUEUE_FULL;
        } else {
          waiting.add(new Waiter(call, endpoints.version(), now, onResume, share));
        }
      }
      scheduleChecks(rule);
    }
    if (failureReason != null) {
      rule.fail(call, endpoints, failureReason);
    }
  }

  /** Fails all waiting calls, and any calls that are added later. */
  public void close() {
    List<Waiter> remaining;
    synchronized (waiting) {
      closed = true;
      remaining = List.copyOf(waiting);
      waiting.clear();
    }
    remaining.forEach(
        waiter ->
            rule()
                .fail(
                    waiter.call(), route.endpoints(), EndpointWaitRule.FailureReason.UNAVAILABLE));
  }

  /** Returns a clause that names the largest holder; see {@link SharedLimit#reportRejection}. */
  String reportRejection() {
    return limit().reportRejection(timers.nowNanos());
  }

  private SharedLimit limit() {
    return route.isSingleton() || route.isKeyed() ? moving : pending;
  }

  private EndpointWaitRule rule() {
    return route.isSingleton() || route.isKeyed() ? relocationRule : readinessRule;
  }

  /**
   * Schedules the next poll and registers the endpoint listener, if they are needed and not already
   * active.
   */
  private void scheduleChecks(EndpointWaitRule rule) {
    boolean needed = !closed && (!waiting.isEmpty() || rule.isFailingFast());
    if (needed && !pollScheduled) {
      pollScheduled = true;
      timers.schedule(waiting.isEmpty() ? FAIL_FAST_POLL_INTERVAL : POLL_INTERVAL, this::onPoll);
    }
    if (!waiting.isEmpty() && !listening) {
      listening = true;
      // Dispatch through a timer, so that calls are not sent on the registry's thread.
      route.onNextChange(() -> timers.schedule(Duration.ZERO, this::onEndpointsChanged));
    }
  }

  private void onPoll() {
    checkWaiters(() -> pollScheduled = false);
  }

  private void onEndpointsChanged() {
    checkWaiters(() -> listening = false);
  }

  /**
   * Resumes or fails the calls that should stop waiting.
   *
   * @param resetTrigger clears the flag of the timer or listener that triggered this check; runs
   *     while the lock is held
   */
  private void checkWaiters(Runnable resetTrigger) {
    long now = timers.nowNanos();
    EndpointWaitRule rule = rule();
    EndpointSet endpoints = route.endpoints();
    List<Waiter> dequeued = new ArrayList<>();
    synchronized (waiting) {
      rule.update(endpoints, now);
      for (Iterator<Waiter> iterator = waiting.iterator(); iterator.hasNext(); ) {
        Waiter next = iterator.next();
        if (isCompletedOrExpired(next, now)
            || rule.canResume(next, endpoints, now)
            || rule.shouldGiveUp(next, endpoints, now)) {
          iterator.remove();
          next.share().release(1);
          dequeued.add(next);
        }
      }
      resetTrigger.run();
      scheduleChecks(rule);
    }
    dequeued.forEach(waiter -> resumeOrFail(waiter, rule, endpoints, now));
  }

  private static boolean isCompletedOrExpired(Waiter waiter, long now) {
    return waiter.call().isCompleted() || waiter.call().deadlineNanos - now <= 0;
  }

  private static void resumeOrFail(
      Waiter waiter, EndpointWaitRule rule, EndpointSet endpoints, long now) {
    if (isCompletedOrExpired(waiter, now)) {
      rule.fail(waiter.call(), endpoints, EndpointWaitRule.FailureReason.DEADLINE);
    } else if (rule.canResume(waiter, endpoints, now)
        || !rule.shouldGiveUp(waiter, endpoints, now)) {
      // If the reason for dequeuing the call no longer applies, its next pick queues it again.
      rule.resume(waiter.call());
      waiter.onResume().accept(waiter.call());
    } else {
      rule.fail(waiter.call(), endpoints, EndpointWaitRule.FailureReason.UNAVAILABLE);
    }
  }
}
