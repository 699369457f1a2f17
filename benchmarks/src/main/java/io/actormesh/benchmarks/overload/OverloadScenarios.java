package io.actormesh.benchmarks.overload;

import io.actormesh.benchmarks.overload.OverloadCluster.RunResult;
import java.util.List;
import java.util.Map;

/** The load patterns of the overload benchmark. */
final class OverloadScenarios implements AutoCloseable {

  /** The duration of the load in a scenario. */
  static final double SECONDS = 7;

  /** The duration of the overload in {@link #downstreamStep}. */
  static final double FIRST_MINUTE_SECONDS = 60;

  /**
   * The duration of the normal load before a sudden load increase. It is long enough for the
   * limiters to recover from the previous overload.
   */
  private static final double RECOVERY_SECONDS = 5;

  /**
   * The duration of the fairness scenarios, long enough to collect sufficient samples from the
   * light caller.
   */
  private static final double LONG_SECONDS = 22;

  private final OverloadCluster cluster;

  private OverloadScenarios(OverloadCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts and warms up the JVMs. */
  static OverloadScenarios start() throws Exception {
    OverloadScenarios scenarios = new OverloadScenarios(OverloadCluster.start());
    for (double loadFactor : new double[] {1, 5, 10}) {
      scenarios.warmUp(FixedCapacityService.GUARDED.name(), loadFactor);
    }
    return scenarios;
  }

  /**
   * The result of a sudden load increase.
   *
   * @param all the outcomes of the base load and of the additional load
   */
  record Step(List<ClientOutcomes> all) {

    /**
     * Returns the goodput as a percentage of capacity between two times, given in seconds after the
     * step.
     */
    double goodput(double from, double to) {
      return percent(
          all.stream()
              .mapToDouble(e -> e.goodput(RECOVERY_SECONDS + from, RECOVERY_SECONDS + to))
              .sum());
    }
  }

  /** Converts a goodput to a percentage of capacity. */
  static double percent(double goodput) {
    return 100 * goodput / OverloadCluster.CAPACITY;
  }

  private void warmUp(String service, double loadFactor) throws Exception {
    var unused = cluster.runWithoutGc(SECONDS, load(service, Map.of(), loadFactor));
  }

  /** Runs a constant load at the given multiple of capacity. */
  RunResult level(String service, double loadFactor) throws Exception {
    return cluster.run(SECONDS, load(service, Map.of(), loadFactor));
  }

  /** Runs a load that jumps from half the capacity to three times the capacity. */
  Step step(String service) throws Exception {
    return step(service, 3, SECONDS);
  }

  /**
   * Runs a load that jumps from half the capacity to the given multiple, against the service whose
   * calls queue downstream.
   */
  Step downstreamStep(double loadFactor) throws Exception {
    String service = FixedCapacityService.PLAIN.name();
    // The instances learn the usual latency and request rate from this load.
    warmUp(service, 0.5);
    return step(service, loadFactor, FIRST_MINUTE_SECONDS);
  }

  private Step step(String service, double loadFactor, double seconds) throws Exception {
    LoadProfile baseLoad = load(service, Map.of(), 0.5);
    LoadProfile extraLoad =
        new LoadProfile(
            service, Map.of(), (loadFactor - 0.5) * OverloadCluster.CAPACITY, RECOVERY_SECONDS);
    return new Step(cluster.runWithoutGc(RECOVERY_SECONDS + seconds, baseLoad, extraLoad));
  }

  /**
   * Runs high-priority load at half the capacity together with sheddable load at 12 times the
   * capacity.
   */
  List<ClientOutcomes> surge(String service) throws Exception {
    LoadProfile highPriority = load(service, Map.of("Mesh-Priority", "high"), 0.5);
    LoadProfile surge = load(service, Map.of("Mesh-Priority", "sheddable"), 12);
    return cluster.run(SECONDS, highPriority, surge).outcomes();
  }

  /** Runs only a light caller, which uses 5% of the capacity. */
  ClientOutcomes lightCaller(String service) throws Exception {
    return cluster.run(LONG_SECONDS, caller(service, OverloadNode.LIGHT_CALLER, 0.05)).first();
  }

  /** Returns the light caller's outcomes while a heavy caller sends 100 times as many requests. */
  ClientOutcomes lightCallerWithHeavyCaller(String service) throws Exception {
    LoadProfile heavyCaller = caller(service, OverloadNode.HEAVY_CALLER, 5);
    return cluster
        .run(LONG_SECONDS, caller(service, OverloadNode.LIGHT_CALLER, 0.05), heavyCaller)
        .first();
  }

  private static LoadProfile caller(String service, String key, double loadFactor) {
    return load(service, Map.of("X-API-Key", key), loadFactor);
  }

  private static LoadProfile load(String service, Map<String, String> headers, double loadFactor) {
    return new LoadProfile(service, headers, loadFactor * OverloadCluster.CAPACITY, 0);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
