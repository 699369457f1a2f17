package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;
import static io.actormesh.test.report.MarkdownTable.number;

import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.LeastRequest;
import io.actormesh.test.report.MarkdownTable;
import java.util.Collections;
import java.util.List;

/**
 * The first section of {@code benchmarks/run tail}, which compares the simulation with exact
 * results from queueing theory and fails if they differ by more than 3%.
 */
final class QueueingCheck {

  static final double TOLERANCE = 0.03;

  private static final double SERVICE_MILLIS = 1000;
  private static final int CALLS = 400_000;

  /** A mean time in the system, in multiples of the mean service time. */
  record Comparison(String model, double expected, double simulated) {
    double error() {
      return simulated / expected - 1;
    }
  }

  private QueueingCheck() {}

  public static void main(String[] args) {
    List<Comparison> comparisons = comparisons();
    MarkdownTable table = new MarkdownTable("Model", "Theory", "Simulation", "Error");
    for (Comparison each : comparisons) {
      table.row(
          each.model(),
          number(each.expected(), 3),
          number(each.simulated(), 3),
          number(100 * each.error(), 1) + " %");
    }
    table.print("Self-check: mean time in the system, in service times");
    if (comparisons.stream().anyMatch(each -> Math.abs(each.error()) > TOLERANCE)) {
      throw new IllegalStateException("The simulation differs from queueing theory by over 3%");
    }
  }

  static List<Comparison> comparisons() {
    return List.of(
        new Comparison("M/M/1 at 50 % load", erlangC(1, 0.5), simulate(1, 1, 0.5)),
        new Comparison("M/M/8 at 80 % load", erlangC(8, 0.8), simulate(1, 8, 0.8)),
        new Comparison(
            "Supermarket model, 2 choices, 70 % load", supermarket(0.7), simulate(200, 1, 0.7)),
        new Comparison(
            "Supermarket model, 2 choices, 90 % load", supermarket(0.9), simulate(500, 1, 0.9)));
  }

  /**
   * Returns the simulated mean time in the system. There is only one caller, so the production
   * least-request balancer knows the exact length of each queue, as the supermarket model requires.
   */
  private static double simulate(int servers, int slots, double load) {
    BalanceSettings settings = BalanceSettings.DEFAULTS.withAlgorithm(LeastRequest.NAME);
    VirtualMesh mesh = VirtualMesh.withSlots(settings, 42, Collections.nCopies(servers, slots));
    for (int i = 0; i < servers; i++) {
      mesh.server(i).withMeanLatency(SERVICE_MILLIS * MILLI);
    }
    double perSecond = load * servers * slots * 1000 / SERVICE_MILLIS;
    mesh.addOpenLoopCallers(1, perSecond).time().runUntil(100 * SECOND);
    mesh.measureShares((long) (CALLS / perSecond * SECOND));
    return mesh.latencies().meanMillis() / SERVICE_MILLIS;
  }

  /** Returns the mean time in an M/M/c system, from the Erlang C formula. */
  private static double erlangC(int slots, double load) {
    double erlangB = 1;
    for (int n = 1; n <= slots; n++) {
      erlangB = slots * load * erlangB / (n + slots * load * erlangB);
    }
    double waitProbability = erlangB / (1 - load * (1 - erlangB));
    return 1 + waitProbability / (slots * (1 - load));
  }

  /** Returns the mean time in the supermarket model with two choices (Mitzenmacher, 2001). */
  private static double supermarket(double load) {
    double sum = 0;
    for (int i = 1; i < 20; i++) {
      sum += Math.pow(load, Math.pow(2, i) - 2);
    }
    return sum;
  }
}
