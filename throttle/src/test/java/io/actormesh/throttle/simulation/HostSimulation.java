package io.actormesh.throttle.simulation;

import io.actormesh.test.VirtualTime;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.queue.QueuedWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates several groups of callers that share one server. The server processes one call at a
 * time.
 */
final class HostSimulation {

  static final long SERVICE_TIME = 10 * Simulation.MILLI;

  /**
   * A group of identical callers. An open-loop group sends calls at a fixed average rate; a
   * closed-loop group keeps a fixed number of calls in flight.
   */
  static final class CallerGroup {
    final int priority;
    final double perSecond;
    final int concurrency;
    final int callers;
    private int weight = 1;
    private long timeout = Long.MAX_VALUE;
    long offered;
    long rejected;
    long expired;
    private long[] latencies = new long[1024];
    private int completed;

    private CallerGroup(int priority, double perSecond, int concurrency, int callers) {
      this.priority = priority;
      this.perSecond = perSecond;
      this.concurrency = concurrency;
      this.callers = callers;
    }

    static CallerGroup open(int priority, double perSecond, int callers) {
      return new CallerGroup(priority, perSecond, 0, callers);
    }

    static CallerGroup closed(int priority, int concurrency) {
      return new CallerGroup(priority, 0, concurrency, 1);
    }

    CallerGroup withWeight(int newWeight) {
      weight = newWeight;
      return this;
    }

    /**
     * Sets a timeout for this group, which applies if it is shorter than the simulation's deadline.
     */
    CallerGroup withTimeout(long nanos) {
      timeout = nanos;
      return this;
    }

    int completed() {
      return completed;
    }

    double successRate() {
      return (double) completed / offered;
    }

    double percentile(double quantile) {
      Arrays.sort(latencies, 0, completed);
      return latencies[(int) (completed * quantile)] / 1e6;
    }

    /** Returns the number of calls that completed within the given time. */
    long completedWithin(long nanos) {
      return Arrays.stream(latencies, 0, completed).filter(latency -> latency <= nanos).count();
    }

    private void recordLatency(long nanos) {
      if (completed == latencies.length) {
        latencies = Arrays.copyOf(latencies, completed * 2);
      }
      latencies[completed++] = nanos;
    }

    private void resetStats() {
      offered = 0;
      rejected = 0;
      expired = 0;
      completed = 0;
    }
  }

  private final class Call extends QueuedWork {
    final CallerGroup group;
    final int caller;
    final long arrived;

    Call(CallerGroup group, long arrived) {
      this.group = group;
      this.caller = group.hashCode() + random.nextInt(group.callers) * 31;
      this.arrived = arrived;
    }

    @Override
    public int flow() {
      return caller;
    }

    @Override
    public int weight() {
      return group.weight;
    }

    @Override
    protected int priorityClass() {
      return group.priority;
    }

    @Override
    protected long arrivedNanos() {
      return arrived;
    }

    @Override
    public long timeLeftNanos(long nowNanos) {
      return arrived + Math.min(deadline, group.timeout) - nowNanos;
    }

    @Override
    protected boolean ended() {
      return now() - arrived > Math.min(deadline, group.timeout);
    }
  }

  /**
   * The service time of a call in nanoseconds. This field and the algorithm may be changed between
   * runs.
   */
  long serviceTime = SERVICE_TIME;

  /** The part of the service time that a call spends on the server's thread. */
  LongSupplier threadTime = () -> serviceTime;

  LimitAlgorithm algorithm = LimitAlgorithm.ADAPTIVE;

  private final AdmissionQueue<Call> queue = new AdmissionQueue<>("waiting", () -> algorithm);
  private final Random random = new Random(11);
  private final VirtualTime time = VirtualTime.startingAt(0);
  private final List<CallerGroup> groups = new ArrayList<>();
  private final long deadline;
  private final boolean newestFirst;
  private long freeAt;
  private @Nullable Call running;

  HostSimulation(long deadline, boolean newestFirst) {
    this.deadline = deadline;
    this.newestFirst = newestFirst;
  }

  HostSimulation with(CallerGroup group) {
    groups.add(group);
    for (int i = 0; i < group.concurrency; i++) {
      scheduleArrival(group, 0);
    }
    if (group.concurrency == 0) {
      scheduleOpenLoopCall(group);
    }
    return this;
  }

  /** Stops new calls from the given group. Its queued calls remain in the queue. */
  void remove(CallerGroup group) {
    groups.remove(group);
  }

  private void scheduleOpenLoopCall(CallerGroup group) {
    long gap = (long) (-Math.log(1 - random.nextDouble()) / group.perSecond * 1e9);
    scheduleArrival(group, gap);
  }

  /** Resets the statistics and advances the simulation by the given time. */
  void run(long nanos) {
    groups.forEach(CallerGroup::resetStats);
    time.advance(Duration.ofNanos(nanos));
  }

  private void scheduleArrival(CallerGroup group, long delay) {
    time.after(
        delay,
        () -> {
          // A call that finishes at the same instant frees its place first.
          finishIfDue();
          if (groups.contains(group)) {
            arrive(group);
            startNextIfIdle();
          }
        });
  }

  private void finishIfDue() {
    if (running != null && freeAt <= now()) {
      finish(running);
      startNext();
    }
  }

  private void startNextIfIdle() {
    if (running == null) {
      startNext();
    }
  }

  private long now() {
    return time.nowNanos();
  }

  private void arrive(CallerGroup group) {
    group.offered++;
    if (group.concurrency == 0) {
      scheduleOpenLoopCall(group);
    }
    Call call = new Call(group, now());
    if (queue.tryAdmit(call, now()).admitted()) {
      queue.add(call);
    } else {
      group.rejected++;
      scheduleClosedLoopCall(group, 100 * Simulation.MILLI);
    }
  }

  private void scheduleClosedLoopCall(CallerGroup group, long delay) {
    if (group.concurrency > 0) {
      scheduleArrival(group, delay);
    }
  }

  private void finish(Call call) {
    running = null;
    queue.recordRunTime(call, threadTime.getAsLong());
    queue.release(call, Outcome.SUCCESS, now());
    call.group.recordLatency(now() - call.arrived);
    scheduleClosedLoopCall(call.group, 0);
  }

  private void startNext() {
    for (Call surplus; (surplus = queue.takeSurplus()) != null; ) {
      surplus.group.rejected++;
      queue.release(surplus, Outcome.IGNORED, now());
      scheduleClosedLoopCall(surplus.group, 100 * Simulation.MILLI);
    }
    Call call = queue.take(newestFirst, now());
    while (call != null && call.ended()) {
      call.group.expired++;
      queue.release(call, Outcome.DROPPED, now());
      scheduleClosedLoopCall(call.group, 0);
      call = queue.take(newestFirst, now());
    }
    if (call != null) {
      running = call;
      freeAt = now() + serviceTime;
      time.after(serviceTime, this::finishIfDue);
    }
  }
}
