package io.actormesh.runtime.check;

import io.actormesh.runtime.telemetry.NodeWarning;
import java.util.Set;

/**
 * A finding before it is attributed to an incident.
 *
 * @param services the services that the finding concerns
 * @param node the node that the finding concerns, or an empty string
 * @param kind the kind of the node's warning from which the finding stems
 */
record Symptom(MeshFinding finding, Set<String> services, String node, NodeWarning.Kind kind) {

  Symptom(MeshFinding finding, Set<String> services, String node) {
    this(finding, services, node, NodeWarning.Kind.OTHER);
  }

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

  Symptom from(NodeWarning warning) {
    return new Symptom(finding, Set.of(warning.service()), node, warning.kind());
  }

  FindingCode code() {
    return finding.code();
  }
}
