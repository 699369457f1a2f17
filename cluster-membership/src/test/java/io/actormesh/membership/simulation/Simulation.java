package io.actormesh.membership.simulation;

import io.actormesh.membership.simulation.Outcome.Violation;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * Runs a {@link Schedule} of faults against a mesh, on one thread and in virtual time. A run
 * depends only on the schedule and its seed, provided that the protocol does not iterate over the
 * sets and maps of {@code Set.of} or {@code Map.copyOf}, whose order differs between JVMs.
 *
 * <p>The mesh first runs without faults for 15 s. After the last step, all faults end, and the mesh
 * must become whole within 5 minutes and remain so for 10 s.
 */
final class Simulation {

  static final String SEED_PROPERTY = "simulation.seed";
  static final long WARM_UP_MILLIS = 15_000;

  private static final long RECOVERY_TIMEOUT_MILLIS = 300_000;
  private static final long WHOLE_MILLIS = 10_000;

  private Simulation() {}

  /** Returns the seeds from 1 to {@code count}, or only the seed in {@code -Dsimulation.seed}. */
  static long[] seeds(int count) {
    Long seed = Long.getLong(SEED_PROPERTY);
    return seed == null ? LongStream.rangeClosed(1, count).toArray() : new long[] {seed};
  }

  static Outcome run(Schedule schedule, Protocol.Factory protocol) {
    return run(schedule, protocol, protocol);
  }

  /**
   * Runs a mesh with two protocols.
   *
   * @param second the protocol of the machines that the schedule {@linkplain Schedule#install
   *     updates}
   */
  static Outcome run(Schedule schedule, Protocol.Factory first, Protocol.Factory second) {
    World world = new World(schedule, first, second);
    try {
      schedule.setUp(world);
      world.advance(WARM_UP_MILLIS);
      schedule.runSteps(world);
      endFaults(world);
      awaitRecovery(world);
    } catch (RuntimeException e) {
      throw new AssertionError("Exception in the simulation: " + outcome(schedule, world), e);
    }
    return outcome(schedule, world);
  }

  private static void endFaults(World world) {
    world.trace("schedule", "all faults end");
    world.network.heal();
    world.database.heal();
    for (Node node : world.processes()) {
      if (node.isDisplaced()) {
        node.exit("is killed");
      }
    }
    for (Machine machine : world.machines) {
      machine.starve(0, world.nowMillis());
      machine.logBlocked = false;
      machine.neverReady = false;
      if (!machine.supervised && machine.process == null) {
        world.start(machine);
      }
      machine.supervised = true;
    }
  }

  private static void awaitRecovery(World world) {
    long deadline = world.nowMillis() + RECOVERY_TIMEOUT_MILLIS;
    BooleanSupplier whole = () -> world.invariants.defect() == null;
    while (world.nowMillis() < deadline
        && world.advanceUntil(whole, deadline - world.nowMillis())) {
      if (!world.advanceUntil(() -> !whole.getAsBoolean(), WHOLE_MILLIS)) {
        return;
      }
    }
    world.invariants.report(Violation.NO_RECOVERY, String.valueOf(world.invariants.defect()));
  }

  private static Outcome outcome(Schedule schedule, World world) {
    Invariants result = world.invariants;
    return new Outcome(
        schedule,
        result.violations,
        result.ended,
        result.failoverMillis,
        result.longestOutageMillis,
        world.trace,
        result.firstViolationPosition);
  }
}
