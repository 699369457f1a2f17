package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.throttle.share.LimitHolder;
import org.jspecify.annotations.Nullable;

/** A {@link HostObserver} that records the events of the host in {@link CallMetrics}. */
public final class HostMetrics implements HostObserver {

  private final CallMetrics metrics;

  /** Creates an observer that updates the given metrics. */
  public HostMetrics(CallMetrics metrics) {
    this.metrics = metrics;
  }

  @Override
  public InstanceObserver instance(String service, int instance) {
    return new Instance(metrics.hosted(service, instance));
  }

  @Override
  public void onRejected(String service, RefusalReason reason) {
    metrics.hostRejected(reason.name());
  }

  @Override
  public void onLimitHeld(LimitHolder holder) {
    metrics.limitHolders().record(holder);
  }

  private record Instance(HostStats stats) implements InstanceObserver {

    @Override
    public void onStarted(long queuedNanos) {
      stats.recordStart(queuedNanos);
    }

    @Override
    public void onReplied(long serviceNanos, boolean error) {
      stats.recordReply(serviceNanos, error);
    }

    @Override
    public void onRejected(RefusalReason reason, Priority priority) {
      stats.recordRejection(reason.name(), priority);
    }

    @Override
    public void onShadowRejected(Priority priority) {
      stats.recordShadowRejection(priority);
    }

    @Override
    public void onEvicted(RefusalReason reason, Priority priority) {
      stats.recordRejection(reason.name(), priority);
    }

    @Override
    public void onFailed(RefusalReason reason, Priority priority, long serviceNanos) {
      stats.recordFailure(reason.name(), priority, serviceNanos);
    }

    @Override
    public void onDuplicateReply() {
      stats.recordDuplicateReply();
    }

    @Override
    public void onLateReply() {
      stats.recordLateReply();
    }

    @Override
    public void onAbandoned() {
      stats.recordAbandoned();
    }

    @Override
    public void onStreamOpened() {
      stats.streamOpened();
    }

    @Override
    public void onStreamElement() {
      stats.streamElement();
    }

    @Override
    public void onStreamEnded(@Nullable StreamFault fault) {
      stats.streamEnded(fault == null ? "OK" : fault.name());
    }

    @Override
    public void onReplaced() {
      stats.recordRestart();
    }
  }
}
