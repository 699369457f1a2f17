package io.actormesh.router.simulation;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.LocalInstance;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated server that processes a fixed number of calls concurrently, one per slot, and queues
 * the rest. Its latency and failure rate can be changed during a run.
 */
public final class VirtualServer implements LocalInstance {

  /** A callback that receives the result of an attempt. */
  interface ReplyListener {
    /**
     * Invoked once when the attempt completes.
     *
     * @param report the load report that the server attached to the reply
     */
    void onReply(AttemptResult result, Report report);
  }

  /**
   * A server's load report.
   *
   * @param calls the number of calls that are running or queued
   * @param queueAgeMicros the time that the oldest queued call has waited
   * @param utilizationPermille the recent fraction of busy slots, from 0 to 1000
   */
  record Report(int calls, int queueAgeMicros, int utilizationPermille) {}

  private record QueuedCall(ReplyListener listener, long sinceNanos) {}

  static final long NETWORK_DELAY_NANOS = 100 * SeededTime.MICRO;

  /** The result of a call that has exceeded its deadline. Such a call is not retried. */
  static final AttemptResult TIMED_OUT = AttemptResult.LOST;

  private final SeededTime time;
  private final int slots;
  private final Queue<QueuedCall> queue = new ArrayDeque<>();
  private final PrequalLatencies prequalLatencies = new PrequalLatencies();
  private @Nullable SharedCpu cpu;
  private DoubleSupplier workNanos = () -> 0;
  private long deadlineNanos = Long.MAX_VALUE / 2;
  private boolean asynchronous;
  private int callsOnNetwork;
  private int busySlots;
  private long pausedUntil;
  private double meanNanos = 5.0 * SeededTime.MILLI;
  private double failureRate;
  private double coldSlowdown = 1;
  private int coldCalls;
  private int finished;
  private final ArrayDeque<Long> openArrivals = new ArrayDeque<>();
  private long typicalNanos = 2 * SeededTime.MILLI;
  private long attempts;
  private long windowStart;
  private double busyNanos;
  private double utilization;

  public VirtualServer(SeededTime time, int slots) {
    this.time = time;
    this.slots = slots;
  }

  /**
   * Sets the mean of the exponentially distributed service time, in nanoseconds. The default is 5
   * ms.
   */
  public VirtualServer withMeanLatency(double mean) {
    meanNanos = mean;
    return this;
  }

  /**
   * Simulates a cold start. The first call is slower by the factor {@code slowdown}, which
   * decreases to 1 over the given number of calls.
   */
  public VirtualServer withColdStart(double slowdown, int calls) {
    coldSlowdown = slowdown;
    coldCalls = calls;
    return this;
  }

  /** Sets the fraction of calls that fail immediately. */
  public VirtualServer withFailureRate(double share) {
    failureRate = share;
    return this;
  }

  /**
   * Adds background load of {@code perSecond} calls per second from callers outside the simulation.
   */
  public VirtualServer withBackgroundLoad(double perSecond) {
    time.after(
        time.exponential(SeededTime.SECOND / perSecond),
        () -> {
          accept((result, report) -> {});
          withBackgroundLoad(perSecond);
        });
    return this;
  }

  /** Cancels calls that are still queued, or still on a shared CPU, after the given time. */
  VirtualServer withDeadline(long nanos) {
    deadlineNanos = nanos;
    return this;
  }

  /**
   * Reports a utilization of 0. A real instance measures only its actor's thread, which is idle
   * while the calls wait for a database or another thread pool.
   */
  VirtualServer withAsynchronousWork() {
    asynchronous = true;
    return this;
  }

  /** Runs the calls on a shared CPU, each with the CPU time that {@code work} returns. */
  VirtualServer withSharedCpu(SharedCpu sharedCpu, DoubleSupplier work) {
    cpu = sharedCpu;
    workNanos = work;
    return withAsynchronousWork();
  }

  @Override
  public int calls() {
    return busySlots + queue.size();
  }

  @Override
  public long queueingNanos(long nowNanos) {
    return busySlots < slots ? 0 : (queue.size() + 1) * runNanos();
  }

  @Override
  public long runNanos() {
    return asynchronous ? 0 : serviceNanos() / slots;
  }

  @Override
  public long serviceNanos() {
    return typicalNanos;
  }

  @Override
  public boolean hasStraggler() {
    return !openArrivals.isEmpty()
        && time.nowNanos() - openArrivals.element()
            > Math.max(5 * SeededTime.MILLI, 10 * typicalNanos);
  }

  PrequalLatencies prequalLatencies() {
    return prequalLatencies;
  }

  /**
   * Returns a value proportional to the expected latency of one more call, for the oracle. Among
   * servers with free capacity, the one with the lowest occupancy has a slightly lower cost.
   */
  double trueCost() {
    double occupancy = (calls() + callsOnNetwork + 1) / (cpu == null ? slots : cpu.cores());
    return meanNanos
        * (Math.max(1, occupancy) + occupancy / 1000)
        / Math.max(1e-9, 1 - failureRate);
  }

  /** Pauses the server for the given time, like a GC pause. */
  public void pause(long nanos) {
    pausedUntil = time.nowNanos() + nanos;
  }

  /** Returns the number of attempts that have arrived since the counts were reset. */
  public long attempts() {
    return attempts;
  }

  void resetCounts() {
    attempts = 0;
  }

  void send(ReplyListener listener) {
    callsOnNetwork++;
    time.after(
        NETWORK_DELAY_NANOS,
        () -> {
          callsOnNetwork--;
          arrive(
              (result, report) ->
                  time.after(NETWORK_DELAY_NANOS, () -> listener.onReply(result, report)));
        });
  }

  void sendLocally(ReplyListener listener) {
    arrive((result, report) -> time.after(0, () -> listener.onReply(result, report)));
  }

  private void arrive(ReplyListener listener) {
    attempts++;
    int callsAtArrival = calls();
    long arrivedNanos = time.nowNanos();
    openArrivals.add(arrivedNanos);
    accept(
        (result, report) -> {
          openArrivals.remove(arrivedNanos);
          prequalLatencies.add(
              callsAtArrival, time.nowNanos() - arrivedNanos + NETWORK_DELAY_NANOS);
          listener.onReply(result, report);
        });
  }

  private void accept(ReplyListener listener) {
    if (failureRate > 0 && time.random().nextDouble() < failureRate) {
      reply(listener, AttemptResult.FAILED);
    } else if (busySlots == slots) {
      queue.add(new QueuedCall(listener, time.nowNanos()));
    } else {
      serve(listener);
    }
  }

  private void serve(ReplyListener listener) {
    busySlots++;
    if (cpu != null) {
      cpu.start(
          workNanos.getAsDouble(),
          time.nowNanos() + deadlineNanos,
          completed -> {
            busySlots--;
            reply(listener, completed ? AttemptResult.ANSWERED : TIMED_OUT);
          });
      return;
    }
    long remainingPause = Math.max(0, pausedUntil - time.nowNanos());
    double cold = Math.max(0, coldCalls - finished) / (double) Math.max(1, coldCalls);
    long serviceNanos = remainingPause + time.exponential(meanNanos * Math.pow(coldSlowdown, cold));
    time.after(serviceNanos, () -> finish(listener, serviceNanos));
  }

  private void finish(ReplyListener listener, long serviceNanos) {
    if (time.nowNanos() < pausedUntil) {
      long remainingPause = pausedUntil - time.nowNanos();
      time.after(remainingPause, () -> finish(listener, serviceNanos + remainingPause));
      return;
    }
    busySlots--;
    finished++;
    typicalNanos += (Math.min(serviceNanos, 3 * typicalNanos) - typicalNanos) / 8;
    updateUtilization(serviceNanos);
    reply(listener, AttemptResult.ANSWERED);
    while (!queue.isEmpty() && time.nowNanos() - queue.element().sinceNanos() > deadlineNanos) {
      reply(queue.remove().listener(), TIMED_OUT);
    }
    if (!queue.isEmpty()) {
      serve(queue.remove().listener());
    }
  }

  /** Updates the utilization in windows of 100 ms, as real instances do. */
  private void updateUtilization(long serviceNanos) {
    busyNanos += serviceNanos;
    long window = time.nowNanos() - windowStart;
    if (window >= 100L * SeededTime.MILLI) {
      utilization = Math.min(1, busyNanos / (slots * (double) window));
      windowStart = time.nowNanos();
      busyNanos = 0;
    }
  }

  private void reply(ReplyListener listener, AttemptResult result) {
    long age = queue.isEmpty() ? 0 : time.nowNanos() - queue.element().sinceNanos();
    int permille = asynchronous ? 0 : (int) (1000 * utilization);
    Report report = new Report(calls(), (int) (age / SeededTime.MICRO), permille);
    listener.onReply(result, report);
  }
}
