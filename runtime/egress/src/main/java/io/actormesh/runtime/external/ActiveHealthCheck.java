package io.actormesh.runtime.external;

import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The periodic health check of one endpoint. A new endpoint is healthy after its first success. All
 * other changes require the policy's number of consecutive results, because the first probe of a
 * node that has just started can time out although the endpoint is healthy. Probes run one at a
 * time.
 */
final class ActiveHealthCheck {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ActiveHealthCheck.class);

  private final String name;
  private final HealthProbe probe;
  private final Supplier<ServicePolicy.Health> schedule;
  private final Timers timers;
  private final Runnable changeListener;
  private volatile boolean pending = true;
  private volatile @Nullable String failure;
  private volatile boolean stopped;

  /** The number of consecutive results that contradict the current state. */
  private int contraryResults;

  ActiveHealthCheck(
      String name,
      HealthProbe probe,
      Supplier<ServicePolicy.Health> schedule,
      Timers timers,
      Runnable changeListener) {
    this.name = name;
    this.probe = probe;
    this.schedule = schedule;
    this.timers = timers;
    this.changeListener = changeListener;
  }

  void start() {
    timers.schedule(Duration.ZERO, this::run);
  }

  void stop() {
    stopped = true;
  }

  boolean isPending() {
    return pending;
  }

  /** Returns the reason why the endpoint is unhealthy, or null if it is not. */
  @Nullable String failure() {
    return failure;
  }

  private void run() {
    if (stopped) {
      return;
    }
    Duration timeout = schedule.get().timeout();
    CompletableFuture<Void> sent = new CompletableFuture<>();
    CompletableFuture<HealthProbe.Result> result = probe.run(() -> sent.complete(null));
    var timedOut = new HealthProbe.Result("no response within " + timeout.toMillis() + " ms");
    var unusedTimer = sent.thenRun(() -> timers.schedule(timeout, () -> result.complete(timedOut)));
    var unused = result.thenAccept(this::onResult);
  }

  private void onResult(HealthProbe.Result result) {
    if (stopped) {
      return;
    }
    ServicePolicy.Health settings = schedule.get();
    boolean changed = result.isHealthy() != (failure == null);
    contraryResults = changed ? contraryResults + 1 : 0;
    int threshold =
        result.isHealthy() ? settings.healthyThreshold() : settings.unhealthyThreshold();
    if ((pending && result.isHealthy()) || contraryResults >= threshold) {
      failure = result.failure();
      pending = false;
      contraryResults = 0;
      changeListener.run();
      if (!result.isHealthy()) {
        LOG.warn("Endpoint {} is unhealthy: {}", name, result.failure());
      } else if (changed) {
        LOG.info("Endpoint {} is healthy again", name);
      }
    }
    timers.schedule(settings.interval(), this::run);
  }
}
