package io.actormesh.router.simulation;

import io.actormesh.router.balance.Adaptive;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.LeastRequest;
import io.actormesh.router.balance.PeakEwma;
import io.actormesh.router.balance.RoundRobin;
import java.util.List;

/**
 * The balancers that {@link BalancingReport} compares. None of them uses outlier ejection, and only
 * {@link #ADAPTIVE}, which has the default settings, uses subsets.
 */
enum Contender {
  ADAPTIVE(Adaptive.NAME),
  ADAPTIVE_WITHOUT_SUBSETS("adaptive, no subsets"),
  PREQUAL("Prequal"),
  ORACLE("oracle"),
  PEAK_EWMA(PeakEwma.NAME),
  LEAST_REQUEST(LeastRequest.NAME),
  ROUND_ROBIN(RoundRobin.NAME);

  private final String label;

  Contender(String label) {
    this.label = label;
  }

  String label() {
    return label;
  }

  /** Creates a mesh whose callers use this balancer, with one server for each slot count. */
  VirtualMesh newMesh(long seed, List<Integer> slots) {
    BalanceSettings noSubsets = BalanceSettings.DEFAULTS.withSubsetSize(0);
    BalanceSettings unused = noSubsets.withAlgorithm(RoundRobin.NAME);
    return switch (this) {
      case PREQUAL -> VirtualMesh.withSlots(unused, seed, slots).withPicker(PrequalPicker::new);
      case ORACLE -> VirtualMesh.withSlots(unused, seed, slots).withPicker(OraclePicker::new);
      case ADAPTIVE -> VirtualMesh.withSlots(BalanceSettings.DEFAULTS, seed, slots);
      case ADAPTIVE_WITHOUT_SUBSETS -> VirtualMesh.withSlots(noSubsets, seed, slots);
      default -> VirtualMesh.withSlots(noSubsets.withAlgorithm(label), seed, slots);
    };
  }
}
