package io.actormesh.membership.simulation;

import io.actormesh.membership.simulation.Outcome.Violation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The checks of safety, availability and recovery, and the measurement of failover. */
final class Invariants {

  /** The time that a process has after a pause to stop work that has moved to another node. */
  private static final long RESUME_GRACE_MILLIS = 1_200;

  private static final long SAMPLE_MILLIS = 100;

  /** The history of the singleton or of a partition. */
  private static final class Unit {
    final List<Node> runners = new ArrayList<>();
    @Nullable Node latest;
    long servedAt = -1;
  }

  private final World world;
  private final Tolerance tolerance;
  private final List<Unit> units = new ArrayList<>();
  private final BitSet tolerated = new BitSet();
  private final BitSet harmed = new BitSet();

  /** The processes that were still running a unit when another process started it. */
  private final BitSet superseded = new BitSet();

  final Map<Violation, String> violations = new LinkedHashMap<>();
  final Set<Integer> ended = new TreeSet<>();
  int firstViolationPosition;
  long failoverMillis = -1;
  long longestOutageMillis;
  private int samples;

  Invariants(World world, Tolerance tolerance) {
    this.world = world;
    this.tolerance = tolerance;
    world.after(SAMPLE_MILLIS, this::sample);
  }

  void onStarted(Node node, int number) {
    Unit unit = unit(number);
    if (unit.latest != null) {
      world.trace(node, "starts " + name(number));
      if (unit.latest != node && failoverMillis < 0) {
        failoverMillis = world.nowMillis() - Simulation.WARM_UP_MILLIS;
      }
    }
    unit.latest = node;
    unit.runners.removeIf(other -> other == node || !other.work.running.get(number));
    unit.runners.forEach(other -> superseded.set(other.index));
    unit.runners.add(node);
    checkOverlap(number);
    unit.runners.forEach(this::checkCalls);
  }

  void onResumed(Node node) {
    checkCalls(node);
    world.after(RESUME_GRACE_MILLIS, () -> Bits.forEach(node.work.running, this::checkOverlap));
  }

  private void checkOverlap(int number) {
    List<Node> active = new ArrayList<>(unit(number).runners);
    active.removeIf(
        node ->
            !node.work.running.get(number) || node.scheduler.wasPausedWithin(RESUME_GRACE_MILLIS));
    if (active.size() > 1) {
      report(Violation.OVERLAP, name(number) + " runs on " + active);
    }
  }

  /** Checks that a process starts no call for work that has moved to another process. */
  void checkCalls(Node node) {
    if (superseded.get(node.index) && node.work.isServing()) {
      Bits.forEach(
          node.work.running,
          number -> {
            Node latest = unit(number).latest;
            if (latest != node) {
              report(
                  Violation.STALE_CALL,
                  node + " starts calls of " + name(number) + ", which has moved to " + latest);
            }
          });
    }
  }

  /** Records that a process was downed or has halted. */
  void onEnded(Node node, String event) {
    world.trace(node, event);
    ended.add(node.machine.number);
    if (!tolerated.get(node.index) && !mayHarm(node)) {
      report(Violation.HEALTHY_NODE_ENDED, node + " " + event);
    }
  }

  void onWorkInterrupted(Node node) {
    if (!tolerance.mayRestartWork.get(node.machine.number) && !mayHarm(node)) {
      report(Violation.HEALTHY_WORK_STOPPED, node + " stops its work");
    }
  }

  /** Permits the end of a process that has lost its mesh before it became a voter. */
  void tolerateEndOf(Node node) {
    tolerated.set(node.index);
  }

  private boolean mayHarm(Node node) {
    if (tolerance.mayEnd.get(node.machine.number) && harmed.cardinality() < tolerance.maxHarmed) {
      harmed.set(node.machine.number);
    }
    return harmed.get(node.machine.number);
  }

  private void sample() {
    world.after(SAMPLE_MILLIS, this::sample);
    long now = world.nowMillis();
    List<Node> serving = world.processes();
    serving.removeIf(node -> !node.work.isServing());
    for (Node node : serving) {
      BitSet running = node.work.running;
      for (int i = running.nextSetBit(0); i >= 0; i = running.nextSetBit(i + 1)) {
        Unit unit = units.get(i);
        if (unit.servedAt >= 0) {
          longestOutageMillis = Math.max(longestOutageMillis, now - unit.servedAt - SAMPLE_MILLIS);
        }
        unit.servedAt = now;
      }
    }
    if (++samples % 10 == 0) {
      checkOneMesh(serving);
    }
  }

  /** Checks that no two serving nodes have memberships without a common process. */
  private void checkOneMesh(List<Node> serving) {
    for (int i = 0; i < serving.size(); i++) {
      BitSet members = serving.get(i).cluster.state().members;
      if (i > 0 && members.equals(serving.get(i - 1).cluster.state().members)) {
        continue;
      }
      for (Node other : serving) {
        if (!members.intersects(other.cluster.state().members)) {
          report(
              Violation.SECOND_MESH, serving.get(i) + " and " + other + " serve separate meshes");
        }
      }
    }
  }

  /** Returns why the mesh is not whole, or null if all machines are up and all work is served. */
  @Nullable String defect() {
    BitSet processes = new BitSet();
    for (Machine machine : world.machines) {
      if (machine.process != null) {
        processes.set(machine.process.index);
      } else if (machine.supervised) {
        return "n" + machine.number + " has no process";
      }
    }
    GossipState state = GossipState.EMPTY;
    for (Node node : world.processes()) {
      state = node.cluster.state();
      if (!state.allUp || !state.members.equals(processes) || !state.unreachable.isEmpty()) {
        return node + " does not see all processes as up and reachable";
      }
    }
    for (int number = 0; number <= state.size(); number++) {
      boolean exists = number == Work.SINGLETON || state.entry(number - 1).upNumber() > 0;
      if (exists && world.nowMillis() - unit(number).servedAt > SAMPLE_MILLIS) {
        return name(number) + " is not served";
      }
    }
    return null;
  }

  /** Records the first violation of each kind. */
  void report(Violation violation, String detail) {
    if (violations.putIfAbsent(violation, detail) == null) {
      world.trace(violation, detail);
      firstViolationPosition = violations.size() == 1 ? world.trace.size() : firstViolationPosition;
    }
  }

  private Unit unit(int number) {
    while (units.size() <= number) {
      units.add(new Unit());
    }
    return units.get(number);
  }

  private String name(int number) {
    return number == Work.SINGLETON
        ? "the singleton"
        : "the partition of " + world.node(number - 1);
  }
}
