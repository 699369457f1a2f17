package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.request.IngressContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The open health and reflection streams. They need no credentials, so they have a separate limit
 * and do not count against {@code stream.max-open}. They also never delay a drain. Thread-safe.
 */
final class BuiltInStreams {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final IngressContext context;
  private final int limit;
  private final Map<GrpcCall, Runnable> pollers = new ConcurrentHashMap<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private volatile boolean draining;

  BuiltInStreams(IngressContext context) {
    this.context = context;
    // An open stream keeps its connection from being closed as idle.
    this.limit = Math.max(1, context.settings().connections().max() / 2);
  }

  /**
   * Registers a call until it ends, and releases its concurrency permit.
   *
   * @param poller runs on any thread every 250 ms, and when the ingress starts to drain
   */
  void open(GrpcCall call, Runnable poller) {
    if (pollers.size() >= limit) {
      throw Problems.limit(
          FailureCode.STREAM_LIMIT,
          "The limit of "
              + limit
              + " health and reflection streams, which is half the connection"
              + " limit, has been reached.",
          "ingress.max-connections",
          limit);
    }
    pollers.put(call, poller);
    call.onEnd(() -> pollers.remove(call));
    call.request.releasePermit();
    schedule();
  }

  boolean isDraining() {
    return draining;
  }

  void drain() {
    draining = true;
    pollers.values().forEach(Runnable::run);
  }

  private void schedule() {
    if (!pollers.isEmpty() && scheduled.compareAndSet(false, true)) {
      context
          .system()
          .scheduler()
          .scheduleOnce(POLL_INTERVAL, this::poll, context.system().executionContext());
    }
  }

  private void poll() {
    scheduled.set(false);
    schedule();
    pollers.values().forEach(Runnable::run);
  }
}
