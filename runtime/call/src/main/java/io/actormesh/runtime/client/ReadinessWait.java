package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.resilience.Failover.Evidence;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.WaitingCalls.Waiter;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import java.util.function.Supplier;

/**
 * The rule that lets calls wait briefly for an endpoint that is starting, restarting or recovering.
 * If no endpoint has been available for {@code throttle.fail-fast-after}, calls fail immediately
 * until an endpoint becomes available.
 */
final class ReadinessWait implements EndpointWaitRule {

  private final Supplier<Throttle> settings;
  private boolean down;
  private long downSinceNanos;
  private volatile boolean failingFast;

  ReadinessWait(Supplier<Throttle> settings) {
    this.settings = settings;
  }

  @Override
  public boolean shouldWait(Call<?> call, EndpointSet endpoints) {
    AttemptFailure last = call.history.lastFailure();
    boolean unsupported = last != null && last.evidence() == Evidence.UNSUPPORTED;
    // A call from another cluster waits in its own cluster, which may have other targets.
    return !unsupported
        && !MeshCaller.isRemote(call.caller)
        && !isUnhosted(call, endpoints)
        && !hasEligibleEndpoint(call, endpoints);
  }

  /**
   * Returns whether no node hosts the service. Returns false if an attempt of the call has already
   * failed, because the endpoint of that attempt is then assumed to be restarting.
   */
  private static boolean isUnhosted(Call<?> call, EndpointSet endpoints) {
    return endpoints.endpoints().isEmpty()
        && call.history.lastFailure() == null
        && !awaitsStart(call);
  }

  /**
   * Returns whether the call comes from an event or message handler, and targets a service that is
   * still starting on this node.
   */
  private static boolean awaitsStart(Call<?> call) {
    return call.delivery != null && call.target.route().isStarting();
  }

  @Override
  public int maxWaitingCalls() {
    return settings.get().callerPending();
  }

  @Override
  public void update(EndpointSet endpoints, long nowNanos) {
    boolean wasDown = down;
    down = !endpoints.endpoints().isEmpty();
    for (Endpoint endpoint : endpoints.endpoints()) {
      down &= !acceptsCalls(endpoint);
    }
    if (down && !wasDown) {
      downSinceNanos = nowNanos;
    }
    failingFast = down && nowNanos - downSinceNanos >= failFastAfterNanos();
  }

  @Override
  public boolean canResume(Waiter waiter, EndpointSet endpoints, long nowNanos) {
    return hasEligibleEndpoint(waiter.call(), endpoints);
  }

  @Override
  public boolean shouldGiveUp(Waiter waiter, EndpointSet endpoints, long nowNanos) {
    // Each call also has its own timeout. An endpoint that rejected this call may still appear to
    // be available, in which case the service never starts to fail fast.
    boolean timedOut =
        !awaitsStart(waiter.call()) && nowNanos - waiter.sinceNanos() >= failFastAfterNanos();
    return failingFast || timedOut || isUnhosted(waiter.call(), endpoints);
  }

  @Override
  public boolean isFailingFast() {
    return failingFast;
  }

  @Override
  public void resume(Call<?> call) {
    var unused = call.history.clearTransientFailures();
  }

  @Override
  public void fail(Call<?> call, EndpointSet endpoints, FailureReason reason) {
    String extraMessage =
        switch (reason) {
          case DEADLINE -> "";
          case QUEUE_FULL ->
              "The limit of "
                  + maxWaitingCalls()
                  + " calls waiting for an endpoint has been reached (throttle.caller-pending)"
                  + call.target.waiting().reportRejection()
                  + ".";
          case UNAVAILABLE ->
              failingFast
                  ? "Calls fail fast until an endpoint is available (throttle.fail-fast-after)."
                  : "";
        };
    LimitReached limit =
        reason == FailureReason.QUEUE_FULL
            ? new LimitReached("throttle.caller-pending", maxWaitingCalls(), false)
            : null;
    NoEndpointFailure.fail(call, endpoints, extraMessage, limit);
  }

  private long failFastAfterNanos() {
    return settings.get().failFastAfter().toNanos();
  }

  private static boolean hasEligibleEndpoint(Call<?> call, EndpointSet endpoints) {
    for (Endpoint endpoint : endpoints.endpoints()) {
      if (acceptsCalls(endpoint)
          && !call.isUnsuitable(endpoint)
          && call.target.route().canReach(endpoint, call)) {
        return true;
      }
    }
    for (Endpoint endpoint : call.target.route().remoteEndpoints(call)) {
      if (acceptsCalls(endpoint) && !call.isUnsuitable(endpoint)) {
        return true;
      }
    }
    return false;
  }

  private static boolean acceptsCalls(Endpoint endpoint) {
    return endpoint.usable() || endpoint.lastResort();
  }
}
