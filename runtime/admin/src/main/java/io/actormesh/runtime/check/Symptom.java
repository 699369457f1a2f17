package io.actormesh.runtime.check;

import java.util.Set;

/**
 * A finding before it is attributed to an incident.
 *
 * @param services the services that the finding concerns
 * @param node the node that the finding concerns, or an empty string
 */
record Symptom(MeshFinding finding, Set<String> services, String node) {

  static Symptom of(MeshFinding finding) {
    String service = subject(finding, "service ");
    return new Symptom(
        finding, service.isEmpty() ? Set.of() : Set.of(service), subject(finding, "node "));
  }

  private static String subject(MeshFinding finding, String kind) {
    return finding.about().startsWith(kind) ? finding.about().substring(kind.length()) : "";
  }

  Symptom in(String concernedService) {
    return new Symptom(finding, Set.of(concernedService), node);
  }

  FindingCode code() {
    return finding.code();
  }
}
