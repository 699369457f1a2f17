package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;

/** The timers and monitors that all links of a node share on one event loop. */
final class LoopResources {

  private final EventLoop loop;
  private final DeadlineWheel wheel;
  private final ConnectionMonitor monitor;

  LoopResources(EventLoop loop, Ticker ticker) {
    this.loop = loop;
    this.wheel = new DeadlineWheel(loop, ticker);
    this.monitor = new ConnectionMonitor(loop, ticker);
  }

  EventLoop loop() {
    return loop;
  }

  /**
   * Schedules the continuation of a long-running task for after the event loop's next I/O poll. A
   * task that resubmitted itself with {@code execute} would starve reads: Netty runs queued tasks
   * for up to one second before it polls for I/O, but picks up scheduled tasks only after polling.
   */
  static void continueAfterIo(EventLoop loop, Runnable continuation) {
    var unused = loop.schedule(continuation, 0, TimeUnit.NANOSECONDS);
  }

  DeadlineWheel wheel() {
    return wheel;
  }

  ConnectionMonitor monitor() {
    return monitor;
  }
}
