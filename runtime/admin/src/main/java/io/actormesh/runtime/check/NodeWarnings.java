package io.actormesh.runtime.check;

import io.actormesh.runtime.failure.FailureCode;
import java.util.Set;
import java.util.stream.Stream;

/** Converts the warnings of individual nodes into findings. */
final class NodeWarnings {

  /** The checks whose warnings only repeat a database outage. */
  private static final Set<String> USE_DATABASE = Set.of("state", "consumers", "topics", "views");

  private final String node;
  private final ReportedWarning reported;
  private final String text;

  private NodeWarnings(NodeSnapshot node, ReportedWarning reported, boolean detailed) {
    this.node = "node " + node.name();
    this.reported = reported;
    this.text = detailed ? reported.warning().details() : reported.warning().summary();
  }

  static Stream<Symptom> of(MeshSnapshot snapshot, boolean detailed) {
    return snapshot.nodes().stream()
        .flatMap(
            node ->
                node.reported().warnings().stream()
                    .filter(warning -> !isReportedElsewhere(warning, node))
                    .map(warning -> new NodeWarnings(node, warning, detailed).symptom(snapshot)));
  }

  private static boolean isReportedElsewhere(ReportedWarning reported, NodeSnapshot node) {
    return reported.check().equals(MissingMajority.CHECK)
        || ExpiringCertificates.reports(reported.warning(), node)
        || (!node.reported().databaseProblem().isEmpty()
            && USE_DATABASE.contains(reported.check()));
  }

  private Symptom symptom(MeshSnapshot snapshot) {
    return switch (reported.warning().kind()) {
      case STUCK_ENTITY_OR_SINGLETON ->
          ofService(
              FindingCode.STUCK,
              Severity.WARNING,
              "The entity or singleton is unavailable until its handler returns. End what the handler waits for, or restart "
                  + node
                  + ".");
      case STUCK_ACTOR ->
          ofService(
              FindingCode.STUCK,
              Severity.WARNING,
              "The actor and its thread stay occupied, so its calls need another actor or instance. Give the blocking call a timeout.");
      case OVERDUE_HANDOFF ->
          ofService(
              FindingCode.HANDOFF,
              Severity.WARNING,
              "CHECK-STUCK shows the blocked handler once its timeout has passed. If it does not return, restart the node.");
      case BUSY_KEY ->
          ofService(
              FindingCode.CAPACITY,
              Severity.INFO,
              "An entity handles one call at a time, so more nodes or a drain do not help. Speed up its handler, spread its work over several keys, or limit the rate per key with a quota.");
      // The adaptive limit is not a setting that an operator could raise.
      case ADAPTIVE_LIMIT ->
          ofService(FindingCode.CAPACITY, Severity.INFO, FailureCode.OVERLOADED.fix());
      case FIXED_LIMIT ->
          ofService(
              FindingCode.CAPACITY,
              Severity.INFO,
              "Find out why the holder's calls are slow or numerous. If they are legitimate, add capacity or raise the limit.");
      case WRONG_SNAPSHOT ->
          ofService(
              FindingCode.SNAPSHOTS,
              Severity.WARNING,
              "Make the fold depend only on its arguments, and run 'meshctl entities verify "
                  + reported.warning().service()
                  + "', which discards the wrong snapshots. ");
      // The application's former version ignores the new fields of events until the update has
      // replaced it.
      case UNSAVED_SNAPSHOTS ->
          ofService(
              FindingCode.SNAPSHOTS,
              VersionSkew.of(snapshot).findAny().isPresent() ? Severity.INFO : Severity.WARNING,
              "The states are right, but recoveries become slower. Deploy a release that avoids the cause.");
      case MODIFIED_STATE ->
          ofService(
              FindingCode.SNAPSHOTS,
              Severity.WARNING,
              "The entity has recovered from its events. Let only the fold modify the state, and make it depend only on its arguments. A test with the test kit names the function.");
      case EXPIRING_CERTIFICATE, EXPIRING_AUTHORITY, OTHER -> Symptom.of(ofCheck(reported.check()));
    };
  }

  private Symptom ofService(FindingCode code, Severity severity, String fix) {
    return Symptom.of(finding(code, severity, fix)).from(reported.warning());
  }

  private MeshFinding ofCheck(String check) {
    return switch (check) {
      case "access" ->
          finding(
              FindingCode.ACCESS, Severity.INFO, "Add the rule, unless the exemption is intended.");
      case "heap" ->
          finding(
              FindingCode.HEAP,
              Severity.WARNING,
              "Take a heap dump with 'jcmd <pid> GC.heap_dump <file>', and restart the node. If the dump shows no leak, raise -Xmx.");
      default ->
          new MeshFinding(
              FindingCode.WARNING,
              Severity.WARNING,
              node,
              check + ": " + text,
              "See the node's log for details.");
    };
  }

  private MeshFinding finding(FindingCode code, Severity severity, String fix) {
    return new MeshFinding(code, severity, node, text, fix);
  }
}
