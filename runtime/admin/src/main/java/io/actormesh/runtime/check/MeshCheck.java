package io.actormesh.runtime.check;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the whole mesh for problems by running all checks and sorting their findings. */
public final class MeshCheck {

  private static final List<Function<MeshSnapshot, Stream<MeshFinding>>> CHECKS =
      List.of(
          UnreachableNodes::of,
          UnservedServices::of,
          ContractSkew::of,
          OutdatedPolicies::of,
          FailingCalls::of,
          InjectedFaults::of,
          SlowNodes::of,
          StalledConsumers::of,
          ExpiringCertificates::of,
          VersionSkew::of,
          ClockSkew::of,
          LeavingNodes::of,
          NodeWarnings::of);

  private MeshCheck() {}

  /** Runs all checks and returns the findings, most severe first. */
  public static List<MeshFinding> of(MeshSnapshot snapshot) {
    return CHECKS.stream()
        .flatMap(check -> check.apply(snapshot))
        .sorted(Comparator.comparing(MeshFinding::severity))
        .toList();
  }
}
