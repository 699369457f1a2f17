package io.actormesh.runtime.check;

/**
 * A finding before it is attributed to an incident.
 *
 * @param service the service that the finding concerns, or an empty string
 * @param node the node that the finding concerns, or an empty string
 */
record Symptom(MeshFinding finding, String service, String node) {

  static Symptom of(MeshFinding finding) {
    return new Symptom(finding, subject(finding, "service "), subject(finding, "node "));
  }

  private static String subject(MeshFinding finding, String kind) {
    return finding.about().startsWith(kind) ? finding.about().substring(kind.length()) : "";
  }

  Symptom in(String concernedService) {
    return new Symptom(finding, concernedService, node);
  }

  FindingCode code() {
    return finding.code();
  }
}
