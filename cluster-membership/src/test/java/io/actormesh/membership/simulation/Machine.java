package io.actormesh.membership.simulation;

import io.actormesh.membership.formation.rule.SimulatedFormation;
import org.jspecify.annotations.Nullable;

/** An address of the mesh, with the settings and faults that outlast a process. */
final class Machine {

  private static final int BASE_PORT = 7000;
  private static final long RAMP_MILLIS = 4_000;
  private static final long MAX_TIMER_LAG_MILLIS = 300;

  /** The number by which schedules and traces refer to this machine, starting at 1. */
  final int number;

  final String address;

  /** The process that listens at the address. */
  @Nullable Node process;

  /** Whether the supervisor starts a process if there is none. */
  boolean supervised;

  /** Whether the next process runs the second of the simulation's two protocols. */
  boolean updated;

  SimulatedFormation.Disk disk;

  /** Whether a process never becomes ready. */
  boolean neverReady;

  boolean logBlocked;
  long wallOffsetMillis;

  private long backlogMillis;
  private long starvedAt;

  Machine(int number) {
    this.number = number;
    this.disk = new SimulatedFormation.Disk("n" + number);
    this.address = "127.0.0.1:" + (BASE_PORT + number);
  }

  /** Sets the delay of incoming messages, which builds up over 4 s. Zero ends the starvation. */
  void starve(long newBacklogMillis, long nowMillis) {
    backlogMillis = newBacklogMillis;
    starvedAt = nowMillis;
  }

  boolean isStarved() {
    return backlogMillis > 0;
  }

  long backlogMillis(long nowMillis) {
    return backlogMillis * Math.min(RAMP_MILLIS, nowMillis - starvedAt) / RAMP_MILLIS;
  }

  long maxTimerLagMillis(long nowMillis) {
    return Math.min(MAX_TIMER_LAG_MILLIS, backlogMillis(nowMillis) / 10);
  }
}
