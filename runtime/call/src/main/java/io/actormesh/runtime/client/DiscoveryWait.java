package io.actormesh.runtime.client;

import io.actormesh.router.EndpointSet;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.function.Supplier;

/**
 * The rule for external services. Calls wait until the first lookup has completed, and {@link
 * ReadinessWait} applies from then on.
 */
final class DiscoveryWait implements EndpointWaitRule {

  private final ExternalDestination.Discovery discovery;
  private final ReadinessWait readiness;

  DiscoveryWait(
      ExternalDestination.Discovery discovery, Supplier<ServicePolicy.Throttle> settings) {
    this.discovery = discovery;
    this.readiness = new ReadinessWait(settings);
  }

  @Override
  public boolean shouldWait(Call<?> call, EndpointSet endpoints) {
    // The time of the pick matters, because the lookup may have completed since then.
    return discovery.wasPendingAt(call.nowNanos()) || readiness.shouldWait(call, endpoints);
  }

  @Override
  public int maxWaitingCalls() {
    return readiness.maxWaitingCalls();
  }

  @Override
  public void update(EndpointSet endpoints, long nowNanos) {
    readiness.update(endpoints, nowNanos);
  }

  @Override
  public boolean canResume(WaitingCalls.Waiter waiter, EndpointSet endpoints, long nowNanos) {
    return readiness.canResume(waiter, endpoints, nowNanos);
  }

  @Override
  public boolean shouldGiveUp(WaitingCalls.Waiter waiter, EndpointSet endpoints, long nowNanos) {
    return !discovery.wasPendingAt(nowNanos) && readiness.shouldGiveUp(waiter, endpoints, nowNanos);
  }

  @Override
  public boolean isFailingFast() {
    return readiness.isFailingFast();
  }

  @Override
  public void resume(Call<?> call) {
    readiness.resume(call);
  }

  @Override
  public void fail(Call<?> call, EndpointSet endpoints, EndpointWaitRule.FailureReason reason) {
    if (reason == EndpointWaitRule.FailureReason.DEADLINE
        && discovery.wasPendingAt(call.deadlineNanos)) {
      String message = "The deadline expired before service discovery returned an address.";
      call.fail(
          new DeadlineExceeded(
              call.detail(FailureCode.DEADLINE, Started.NO, message, null), Phase.UNSENT));
    } else {
      readiness.fail(call, endpoints, reason);
    }
  }
}
