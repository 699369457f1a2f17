package io.actormesh.membership.simulation;

import io.actormesh.membership.simulation.GossipState.Status;
import java.time.Duration;
import java.util.BitSet;

/**
 * The singleton and the partitions of one node. Each process gets its own partition when it is up.
 *
 * <p>Every unit of work has an order of succession that joins cannot change. A node is assigned a
 * unit once its own gossip shows that all its predecessors are gone. The singleton goes to the
 * oldest member. A partition goes to the next older member, or else to the oldest.
 */
final class Work {

  /** The unit of the singleton. The partition of a process is its index plus one. */
  static final int SINGLETON = 0;

  private static final long MAX_STOP_MILLIS = 200;
  private static final long SLOW_CALL_MILLIS = 6_000;
  private static final long MAX_OVERRUN_MILLIS = 20;
  private static final long BLOCKED_RETRY_MILLIS = 100;

  private final World world;
  private final Node node;
  private final BitSet assigned = new BitSet();

  /** The units that have been passed to the protocol since the last stop. */
  private final BitSet requested = new BitSet();

  /** The units that are running or stopping. */
  final BitSet running = new BitSet();

  private boolean permitted = true;
  private boolean stopping;
  private boolean draining;

  /** The number of completed stops, by which outdated timers are recognized. */
  private int stops;

  /** The number of calls to {@link #stop}, by which outdated starts are recognized. */
  private int stopRequests;

  Work(World world, Node node) {
    this.world = world;
    this.node = node;
  }

  /** Takes on the units that the gossip assigns to this node. */
  void assign() {
    GossipState state = node.cluster.state();
    if (node.cluster.status() == Status.UP) {
      assigned.set(node.index + 1);
      claim(state, SINGLETON, 0);
      for (int i = 0; i < state.size(); i++) {
        if (node.cluster.isGone(i) && state.entry(i).upNumber() > 0) {
          claim(state, i + 1, state.entry(i).upNumber());
        }
      }
      requestStart();
    }
  }

  private void claim(GossipState state, int unit, int firstUpNumber) {
    if (assigned.get(unit)) {
      return;
    }
    long own = rank(state, node.index, firstUpNumber);
    for (int i = state.members.nextSetBit(0); i >= 0; i = state.members.nextSetBit(i + 1)) {
      if (state.entry(i).upNumber() > 0
          && !node.cluster.isGone(i)
          && rank(state, i, firstUpNumber) < own) {
        return;
      }
    }
    assigned.set(unit);
  }

  private static long rank(GossipState state, int member, int firstUpNumber) {
    long upNumber = state.entry(member).upNumber();
    return ((upNumber <= firstUpNumber ? firstUpNumber - upNumber : upNumber) << 32) + member;
  }

  private void requestStart() {
    if (!permitted || stopping || draining || Bits.containsAll(requested, assigned)) {
      return;
    }
    BitSet units = Bits.difference(assigned, requested);
    requested.or(units);
    int stopRequestsBefore = stopRequests;
    node.protocol()
        .beforeStart(
            () -> {
              if (stopRequests == stopRequestsBefore && node.isAlive()) {
                Bits.forEach(Bits.difference(units, running), this::start);
              }
            });
  }

  private void start(int unit) {
    running.set(unit);
    world.invariants.onStarted(node, unit);
  }

  void stop(Duration within) {
    permitted = false;
    stopRequests++;
    requested.clear();
    if (running.isEmpty()) {
      return;
    }
    if (!stopping) {
      stopping = true;
      world.trace(node, "must stop its work within " + within.toMillis() + " ms");
      if (!draining) {
        world.invariants.onWorkInterrupted(node);
      }
    }
    long needed = world.hasSlowCalls ? SLOW_CALL_MILLIS : world.random.nextLong(MAX_STOP_MILLIS);
    long overrun = world.random.nextLong(MAX_OVERRUN_MILLIS);
    finishStopAfter(Math.min(needed, within.toMillis()) + overrun, stops);
  }

  private void finishStopAfter(long millis, int stopsBefore) {
    node.scheduler.after(
        millis,
        () -> {
          if (stops != stopsBefore) {
            return;
          }
          if (node.machine.logBlocked) {
            finishStopAfter(BLOCKED_RETRY_MILLIS, stopsBefore);
          } else {
            finishStop();
          }
        });
  }

  private void finishStop() {
    stops++;
    stopping = false;
    running.clear();
    world.trace(node, "has stopped its work");
    if (draining) {
      node.whenVoteIsSpare(node.cluster::leave);
    }
    requestStart();
  }

  void resume() {
    if (!permitted) {
      permitted = true;
      node.scheduler.after(0, this::requestStart);
    }
  }

  /** Stops the work permanently, and then leaves the cluster. */
  void drain(Duration within) {
    draining = true;
    stop(within);
    if (running.isEmpty()) {
      node.whenVoteIsSpare(node.cluster::leave);
    }
  }

  /** Returns whether the work would accept a call now. */
  boolean isServing() {
    return !running.isEmpty()
        && !stopping
        && !node.scheduler.isPaused()
        && node.protocol().mayStartCall();
  }
}
