package io.actormesh.router.simulation;

/**
 * The result of a balancing scenario. Latencies are in milliseconds and include retries.
 *
 * @param firstServerPercent the share of the attempts that the first server received
 */
record Measurement(double p50, double p99, double p999, double firstServerPercent) {

  /** Runs the mesh for the warm-up time and then measures it. */
  static Measurement of(VirtualMesh mesh, long warmUpNanos, long nanos) {
    mesh.time().runUntil(mesh.time().nowNanos() + warmUpNanos);
    double[] shares = mesh.measureShares(nanos);
    Latencies latencies = mesh.latencies();
    return new Measurement(
        latencies.quantileMillis(0.5),
        latencies.quantileMillis(0.99),
        latencies.quantileMillis(0.999),
        shares[0]);
  }
}
