package io.actormesh.runtime.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the whole mesh for problems, and reports each of them once. */
public final class MeshCheck {

  private static final int MAX_NAMES = 10;

  private static final List<Function<MeshSnapshot, Stream<MeshFinding>>> CHECKS =
      List.of(
          DatabaseOutage::of,
          UnreachableNodes::of,
          UnservedServices::of,
          ContractSkew::of,
          OutdatedPolicies::of,
          ConfigurationSkew::of,
          IngressRejections::of,
          InjectedFaults::of,
          StalledConsumers::of,
          ExpiringCertificates::of,
          VersionSkew::of,
          ClockSkew::of,
          LeavingNodes::of);

  private MeshCheck() {}

  /** Runs all checks, with the private details of warnings or only with their summaries. */
  public static List<MeshFinding> of(MeshSnapshot snapshot, boolean detailed) {
    List<Symptom> symptoms =
        Stream.of(
                MissingMajority.of(snapshot),
                CHECKS.stream().flatMap(check -> check.apply(snapshot)).map(Symptom::of),
                StuckWorkflows.of(snapshot, detailed).map(Symptom::of),
                LostNodes.of(snapshot),
                SlowNodes.of(snapshot),
                NodeWarnings.of(snapshot, detailed))
            .flatMap(Function.identity())
            .toList();
    return mergeNodes(Incidents.of(snapshot, symptoms))
        .sorted(
            Comparator.comparing(MeshFinding::severity)
                .thenComparing(finding -> finding.code() != FindingCode.NO_MAJORITY))
        .toList();
  }

  /** Returns whether enough calls to a service have failed to report it. */
  public static boolean isFailing(ServiceSnapshot service) {
    return Incident.isFailing(service);
  }

  /** Merges the findings that differ only in their node. */
  private static Stream<MeshFinding> mergeNodes(List<MeshFinding> findings) {
    Map<MeshFinding, List<String>> subjects = new LinkedHashMap<>();
    for (MeshFinding each : findings) {
      MeshFinding shared = each.about().startsWith("node ") ? about(each, "") : each;
      subjects.computeIfAbsent(shared, unused -> new ArrayList<>()).add(each.about());
    }
    return subjects.entrySet().stream()
        .map(each -> about(each.getKey(), list(each.getValue().stream().distinct().toList())));
  }

  private static MeshFinding about(MeshFinding finding, String subject) {
    return new MeshFinding(
        finding.code(), finding.severity(), subject, finding.explanation(), finding.fix());
  }

  /** Returns at most ten names, and the number of the others. */
  static String list(List<String> names) {
    return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
  }
}
