package io.actormesh.throttle.simulation;

import io.actormesh.throttle.Work;

/** A simulated request. All times are in nanoseconds of virtual time. */
final class Request implements Work {
  final long arrived;
  final long serviceTime;
  final long deadline;
  long waited;
  long completionTime;
  double progress;

  /** The number of this attempt, starting at 1. */
  int attempt = 1;

  /** Whether the server rejected the request instead of processing it. */
  boolean rejected;

  /** Whether the caller has received a response or has timed out. */
  boolean settled;

  Request(long arrived, long serviceTime, long deadline) {
    this.arrived = arrived;
    this.serviceTime = serviceTime;
    this.deadline = deadline;
  }

  @Override
  public long timeLeftNanos(long nowNanos) {
    return deadline - nowNanos;
  }

  @Override
  public long waitedNanos() {
    return waited;
  }
}
