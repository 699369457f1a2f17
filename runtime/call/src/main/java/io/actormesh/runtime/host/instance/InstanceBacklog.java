package io.actormesh.runtime.host.instance;

import io.actormesh.router.LocalInstance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The load of an instance, for the router of the same node. All queued calls are assumed to cost as
 * much as the latest, which is exact for a fan-out. This class is thread-safe.
 */
final class InstanceBacklog implements LocalInstance {
  /** The queue age that shows a lack of threads. A shorter wait may be a mere preemption. */
  private static final long STARVED_NANOS = 20_000_000;

  private final InstanceLoad load;
  private final TokenIssuer tokens;
  private final InstanceActors actors;
  private final Slowdown slowdown = new Slowdown();
  private volatile @Nullable OperationBinding<?> latest;

  InstanceBacklog(InstanceLoad load, TokenIssuer tokens, InstanceActors actors) {
    this.actors = actors;
    this.load = load;
    this.tokens = tokens;
  }

  void onQueued(OperationBinding<?> operation) {
    if (latest != operation) {
      latest = operation;
    }
  }

  void onServed(OperationBinding<?> operation, long startNanos, long nanos) {
    slowdown.record(operation.serviceTime.isFarExceededBy(nanos), startNanos, startNanos + nanos);
    operation.serviceTime.record(nanos);
  }

  @Override
  public boolean isPreferred() {
    return actors.isPreferredLocally();
  }

  @Override
  public int calls() {
    return load.queued() + load.runningWithoutUploads();
  }

  @Override
  public long queueingNanos(long nowNanos) {
    int queued = load.queued();
    List<InstanceActor> active = tokens.targets();
    if (active.isEmpty() || load.freePermits() <= queued || load.queueAgeNanos() > STARVED_NANOS) {
      return Long.MAX_VALUE;
    }
    long run = runNanos();
    // Calls go to the first free actor, so the last one is busy only if all were. A handler that
    // has run for unusually long is expected to need as long again.
    return queued * run
        + (active.get(active.size() - 1).busy && load.running() > 0
            ? Math.max(run, nowNanos - load.lastStartNanos())
            : 0);
  }

  @Override
  public boolean hasStraggler() {
    return load.hasStraggler() || slowdown.isConfirmed();
  }

  @Override
  public long runNanos() {
    OperationBinding<?> operation = latest;
    return operation == null ? 0 : operation.runTime.nanos() / Math.max(1, tokens.targets().size());
  }

  @Override
  public long serviceNanos() {
    OperationBinding<?> operation = latest;
    return operation == null ? 0 : operation.serviceTime.nanos();
  }
}
