package io.actormesh.membership.simulation;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/** The monotonic clock of a process, and the execution of its timers and incoming messages. */
final class Scheduler implements Timers {

  private static final int MAX_DRIFT_PPM = 1_000;
  private static final long MAX_ORIGIN_NANOS = 1_000_000_000_000_000L;

  private final World world;
  private final Node node;
  private final long originNanos;
  private final double rate;
  private final Queue<Runnable> deferredTimers = new ArrayDeque<>();
  private final Queue<Runnable> deferredMessages = new ArrayDeque<>();
  private boolean paused;
  private long resumedAtMillis = Long.MIN_VALUE / 2;
  private long suspendedNanos;
  private long backlogEndsAtNanos = -1;

  Scheduler(World world, Node node) {
    this.world = world;
    this.node = node;
    this.originNanos = world.random.nextLong(-MAX_ORIGIN_NANOS, MAX_ORIGIN_NANOS);
    this.rate = 1 + world.random.nextInt(-MAX_DRIFT_PPM, MAX_DRIFT_PPM + 1) / 1e6;
  }

  @Override
  public long nowNanos() {
    return originNanos + (long) ((world.time.nowNanos() - suspendedNanos) * rate);
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    return afterNanos(delay.toNanos(), task);
  }

  void after(long delayMillis, Runnable task) {
    afterNanos(delayMillis * World.MILLI, task);
  }

  private Timer afterNanos(long delayNanos, Runnable task) {
    Task timer = new Task(nowNanos() + delayNanos, task);
    timer.arm(delayNanos);
    return timer;
  }

  /** Runs the handler of a message, in order of arrival, after any backlog or pause. */
  void receive(Runnable handler) {
    long now = world.time.nowNanos();
    if (node.machine.isStarved() || now <= backlogEndsAtNanos) {
      long backlog = node.machine.backlogMillis(world.nowMillis()) * World.MILLI;
      backlogEndsAtNanos = Math.max(backlogEndsAtNanos, now + backlog);
      world.time.after(backlogEndsAtNanos - now, () -> execute(handler));
    } else {
      execute(handler);
    }
  }

  /** Runs a task now, or when the process resumes. */
  void execute(Runnable task) {
    if (paused) {
      deferredMessages.add(task);
    } else if (node.isAlive()) {
      task.run();
      world.invariants.checkCalls(node);
    }
  }

  /**
   * Pauses the process, unless it is already paused.
   *
   * @param suspend whether the monotonic clock stands still, as on a suspended machine
   */
  void pause(long millis, boolean suspend) {
    if (!paused) {
      paused = true;
      world.after(millis, () -> resume(suspend ? millis * World.MILLI : 0));
    }
  }

  private void resume(long lostNanos) {
    paused = false;
    suspendedNanos += lostNanos;
    resumedAtMillis = world.nowMillis();
    world.trace(node, "resumes");
    world.invariants.onResumed(node);
    if (world.random.nextBoolean()) {
      runDeferredTimers();
    }
    while (!deferredMessages.isEmpty()) {
      execute(deferredMessages.remove());
    }
    runDeferredTimers();
  }

  private void runDeferredTimers() {
    while (!deferredTimers.isEmpty()) {
      deferredTimers.remove().run();
    }
  }

  boolean isPaused() {
    return paused;
  }

  /** Returns whether the process has had less than the given time for its timers since a pause. */
  boolean wasPausedWithin(long millis) {
    long timerLag = 2 * node.machine.maxTimerLagMillis(world.nowMillis());
    return paused || world.nowMillis() - resumedAtMillis < millis + timerLag;
  }

  /** Returns whether the process handles a message as soon as it arrives. */
  boolean isResponsive() {
    return !paused && !node.machine.isStarved() && world.time.nowNanos() > backlogEndsAtNanos;
  }

  private final class Task implements Timer, Runnable {
    private final long dueAtNanos;
    private final Runnable action;
    private boolean canceled;
    private boolean lagged;

    Task(long dueAtNanos, Runnable action) {
      this.dueAtNanos = dueAtNanos;
      this.action = action;
    }

    void arm(long delayNanos) {
      // The addition compensates for rounding.
      world.time.after((long) (delayNanos / rate) + 3, this);
    }

    @Override
    public void cancel() {
      canceled = true;
    }

    @Override
    public void run() {
      if (canceled || !node.isAlive()) {
        return;
      }
      long remainingNanos = dueAtNanos - nowNanos();
      if (paused) {
        deferredTimers.add(this);
      } else if (remainingNanos > 0) {
        arm(remainingNanos);
      } else if (node.machine.isStarved() && !lagged) {
        lagged = true;
        long maxLag = node.machine.maxTimerLagMillis(world.nowMillis());
        world.after(world.random.nextLong(maxLag + 1), this);
      } else {
        execute(action);
      }
    }
  }
}
