package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.call.NestedCalls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A scan of a stalled instance for the queued calls on which its running calls may depend. Two
 * services that call each other can fill each other's threads, although no call is reentrant. So
 * can functions that wait for detached calls.
 */
final class MutualWait<C> implements Consumer<HostedCall<C>> {
  private final List<HostedCall<C>> queued = new ArrayList<>();
  private final Set<String> awaited = new HashSet<>();
  private final Set<Long> depths = new HashSet<>();
  private long minAwaited = Long.MAX_VALUE;

  /** The number of running calls that have a nested call in flight, minus that of the others. */
  private int majority;

  @Override
  public void accept(HostedCall<C> call) {
    CallState state = call.state();
    if (state == CallState.QUEUED && !call.promised() && !call.reentrant && !call.offered) {
      queued.add(call);
    } else if (state == CallState.STARTED || state == CallState.OVERDUE) {
      onRunning(call);
    }
  }

  private void onRunning(HostedCall<C> call) {
    NestedCalls nested = call.context().nestedCalls();
    if (nested != null && nested.addAwaitedServices(awaited)) {
      majority++;
      depths.add(call.chain().depth());
      minAwaited = Math.min(minAwaited, call.chain().awaited());
    } else if (!call.onReservedThread) {
      majority--;
    }
  }

  /** Returns the number of different depths at which calls wait for a nested call. */
  int waitingLevels() {
    return depths.size();
  }

  /**
   * Returns the calls that need a reserved thread.
   *
   * @param configured whether the application has limited the concurrency, which only a call from
   *     an awaited service may then exceed
   */
  List<HostedCall<C>> blockedCalls(boolean configured) {
    if (majority <= 0) {
      return List.of();
    }
    return queued.stream()
        .filter(call -> isFromAwaited(call) || (!configured && call.chain().awaited() > minAwaited))
        .toList();
  }

  private boolean isFromAwaited(HostedCall<C> call) {
    return awaited.contains(call.inbound.caller())
        || (!call.chain().isEmpty() && awaited.stream().anyMatch(call.chain()::isAwaitedBy));
  }
}
