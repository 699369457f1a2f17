package io.actormesh.router.simulation;

import io.actormesh.router.balance.Adaptive;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.LeastRequest;
import io.actormesh.router.balance.PeakEwma;
import io.actormesh.router.balance.RoundRobin;
import java.util.List;

/** The balancers that {@link BalancingReport} compares. None of them uses outlier ejection. */
enum Contender {
  ADAPTIVE(Adaptive.NAME),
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
    BalanceSettings unused = BalanceSettings.DEFAULTS.withAlgorithm(RoundRobin.NAME);
    return switch (this) {
      case PREQUAL -> VirtualMesh.withSlots(unused, seed, slots).withPicker(PrequalPicker::new);
      case ORACLE -> VirtualMesh.withSlots(unused, seed, slots).withPicker(OraclePicker::new);
      default -> VirtualMesh.withSlots(BalanceSettings.DEFAULTS.withAlgorithm(label), seed, slots);
    };
  }
}
