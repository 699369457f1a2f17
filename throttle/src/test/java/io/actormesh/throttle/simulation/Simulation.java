package io.actormesh.throttle.simulation;

import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.Arrays;
import java.util.Random;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * An open-loop load simulation against one server, in which requests arrive without waiting for
 * earlier responses.
 */
final class Simulation {

  static final long MILLI = 1_000_000;
  static final long SECOND = 1000 * MILLI;

  private final Server server;
  private final Limiter limiter;

  /** Generates the service time of a request in nanoseconds. May be changed between runs. */
  ToLongFunction<Random> serviceTime;

  /** The retry behavior of the callers. By default, they do not retry. */
  Retries retries = new Retries(1, null, 0);

  private final long deadline;
  private final Random random;
  private long now;
  private long[] latencies = new long[1024];
  private int completed;
  private long offered;
  private long late;
  private long rejected;

  Simulation(Server server, Limiter limiter, long meanServiceTime, long deadline, long seed) {
    this.server = server;
    this.limiter = limiter;
    // Half of the mean service time is constant, and the other half is exponentially distributed.
    this.serviceTime = r -> (long) (meanServiceTime * (0.5 - 0.5 * Math.log(1 - r.nextDouble())));
    this.deadline = deadline;
    this.random = new Random(seed);
  }

  record Result(
      double offered, double goodput, double rejected, double late, double p50, double p99) {
    @Override
    public String toString() {
      return String.format(
          "offered %7.0f/s good %7.0f/s late %6.0f/s rejected %7.0f/s p50 %7.2f ms p99 %7.2f ms",
          offered, goodput, late, rejected, p50, p99);
    }
  }

  /**
   * Advances the simulation by {@code nanos}. The function {@code perSecond} maps the elapsed time
   * of this run to the request rate.
   */
  Result run(long nanos, LongToDoubleFunction perSecond) {
    completed = 0;
    offered = 0;
    late = 0;
    rejected = 0;
    long start = now;
    long end = now + nanos;
    long next = now + interarrivalNanos(perSecond.applyAsDouble(0));
    while (true) {
      long completionTime = server.nextCompletionTime();
      long retryTime = retries.nextEventTime();
      if (Math.min(Math.min(completionTime, retryTime), next) >= end) {
        break;
      }
      if (retryTime < Math.min(completionTime, next)) {
        now = retryTime;
        retries.onNextEvent(this::arrive);
      } else if (completionTime <= next) {
        now = completionTime;
        onCompleted(server.completeNext());
      } else {
        now = next;
        arrive(1);
        next = now + interarrivalNanos(perSecond.applyAsDouble(now - start));
      }
    }
    now = end;
    return result(nanos / 1e9);
  }

  private long interarrivalNanos(double perSecond) {
    return (long) (-Math.log(1 - random.nextDouble()) / perSecond * 1e9);
  }

  private void arrive(int attempt) {
    offered++;
    Request request = new Request(now, serviceTime.applyAsLong(random), now + deadline);
    request.attempt = attempt;
    retries.onSent(request);
    if (limiter.tryAcquire(request, now).admitted()) {
      server.accept(request, now);
    } else {
      rejected++;
      retries.onRejected(request, now);
    }
  }

  private void onCompleted(Request request) {
    limiter.release(request, Outcome.SUCCESS, request.arrived, now);
    if (request.rejected) {
      rejected++;
      retries.onRejected(request, now);
      return;
    }
    retries.onCompleted(request, now);
    long latency = now - request.arrived;
    if (latency > deadline) {
      late++;
      return;
    }
    if (completed == latencies.length) {
      latencies = Arrays.copyOf(latencies, completed * 2);
    }
    latencies[completed++] = latency;
  }

  private Result result(double seconds) {
    Arrays.sort(latencies, 0, completed);
    return new Result(
        offered / seconds,
        completed / seconds,
        rejected / seconds,
        late / seconds,
        latencies[completed / 2] / 1e6,
        latencies[(int) (completed * 0.99)] / 1e6);
  }
}
