package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;

import io.actormesh.router.CallerLocality;
import io.actormesh.router.CallerRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The load ramp from the Prequal paper: 100 callers send CPU-bound calls to 100 servers, each of
 * which is allocated 10 cores. A server can also use the cores that antagonists (other processes on
 * its machine) leave idle, so its capacity changes every 5 seconds on average. It is 0.9 times the
 * allocation with a probability of 10%, 1.1 times with 20%, and otherwise 1.5 to 2.5 times. The
 * mean is 1.71 times the allocation.
 */
final class LoadRamp {

  /** The load of each step, as a multiple of the allocation. */
  static final List<Double> LOADS = List.of(0.75, 0.83, 0.93, 1.03, 1.14, 1.27, 1.41, 1.57, 1.74);

  private static final int NODES = 100;
  private static final int ALLOCATED_CORES = 10;
  private static final double WORK_NANOS = 75.0 * MILLI;
  // The mean of a normal distribution with σ = µ, after negative values have been raised to 0.
  private static final double MEAN_WORK_NANOS = 1.0833 * WORK_NANOS;

  private LoadRamp() {}

  /** Runs the given loads in ascending order, for 8 seconds each. */
  static List<Measurement> run(Contender contender, long seed, List<Double> loads) {
    VirtualMesh mesh = contender.newMesh(seed, Collections.nCopies(NODES, Integer.MAX_VALUE));
    SeededTime time = mesh.time();
    // The antagonists have their own generator, so that all balancers face the same antagonists.
    SplittableRandom antagonists = new SplittableRandom(~seed);
    for (int i = 0; i < NODES; i++) {
      SharedCpu cpu = new SharedCpu(time);
      changeCapacity(time, cpu, antagonists.split());
      mesh.server(i)
          .withDeadline(5 * SECOND)
          .withSharedCpu(cpu, () -> Math.max(0, WORK_NANOS * (1 + time.random().nextGaussian())));
    }
    double allocatedPerSecond = NODES * ALLOCATED_CORES * (SECOND / MEAN_WORK_NANOS);
    for (int i = 0; i < NODES; i++) {
      CallerRing ring = new CallerRing(Collections.nCopies(NODES, Map.of()), i);
      mesh.addCaller(new CallerLocality("", Map.of(), Map.of(), ring))
          .startOpenLoop(loads.get(0) * allocatedPerSecond / NODES);
    }
    List<Measurement> steps = new ArrayList<>();
    for (double load : loads) {
      mesh.setOpenLoopRate(load * allocatedPerSecond);
      steps.add(Measurement.of(mesh, 2 * SECOND, 6 * SECOND));
    }
    return steps;
  }

  private static void changeCapacity(SeededTime time, SharedCpu cpu, SplittableRandom random) {
    double draw = random.nextDouble();
    cpu.setCores(
        ALLOCATED_CORES * (draw < 0.1 ? 0.9 : draw < 0.3 ? 1.1 : random.nextDouble(1.5, 2.5)));
    time.after(
        (long) (5 * SECOND * random.nextExponential()), () -> changeCapacity(time, cpu, random));
  }
}
