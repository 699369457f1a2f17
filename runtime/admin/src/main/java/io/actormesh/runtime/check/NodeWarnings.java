package io.actormesh.runtime.check;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.LimitHolders;
import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the warnings of individual nodes into findings. */
final class NodeWarnings {

  /** The checks whose warnings only repeat a database outage. */
  private static final Set<String> USE_DATABASE = Set.of("state", "consumers", "topics", "views");

  // Nodes of all releases exchange their warnings as text.
  private static final Pattern STUCK_SERVICE =
      Pattern.compile(" of service (\\S+) ha(?:s|ve) been stuck");
  private static final Pattern MOVING_SERVICE =
      Pattern.compile("partition \\d+ of (\\S+) is overdue");
  private static final Pattern HOLDING_SERVICE =
      Pattern.compile("(?s).* ([^ /]+)(?:/\\S+)? holds ");

  private NodeWarnings() {}

  static Stream<Symptom> of(MeshSnapshot snapshot) {
    return snapshot.nodes().stream()
        .flatMap(
            node ->
                node.reported().warnings().stream()
                    .filter(warning -> !checkOf(warning).equals(MissingMajority.CHECK))
                    .filter(warning -> !ExpiringCertificates.reports(warning, node))
                    .filter(
                        warning ->
                            node.reported().databaseProblem().isEmpty()
                                || !USE_DATABASE.contains(checkOf(warning)))
                    .map(warning -> symptom("node " + node.name(), warning)));
  }

  private static String checkOf(String warning) {
    return warning.substring(0, Math.max(0, warning.indexOf(": ")));
  }

  private static Symptom symptom(String node, String warning) {
    String check = checkOf(warning);
    String text = warning.substring(warning.indexOf(' ') + 1);
    return switch (check) {
      case StuckHandlerWarning.CHECK ->
          about(
              STUCK_SERVICE,
              new MeshFinding(
                  FindingCode.STUCK,
                  Severity.WARNING,
                  node,
                  text,
                  StuckHandlerWarning.isExclusive(text)
                      ? "The entity or singleton is unavailable until its handler returns. End what the handler waits for, or restart "
                          + node
                          + "."
                      : "The actor and its thread stay occupied, so its calls need another actor or instance. Give the blocking call a timeout."));
      case "handoff" ->
          about(
              MOVING_SERVICE,
              new MeshFinding(
                  FindingCode.HANDOFF,
                  Severity.WARNING,
                  node,
                  text,
                  "CHECK-STUCK shows the blocked handler once its timeout has passed. If it does not return, restart the node."));
      case "limits" ->
          about(
              HOLDING_SERVICE,
              new MeshFinding(FindingCode.CAPACITY, Severity.INFO, node, text, capacityFix(text)));
      case "access" ->
          Symptom.of(
              new MeshFinding(
                  FindingCode.ACCESS,
                  Severity.INFO,
                  node,
                  text,
                  "Add the rule, unless the exemption is intended."));
      case "ambient", "context" ->
          Symptom.of(
              new MeshFinding(
                  FindingCode.CONTEXT,
                  check.equals("ambient") ? Severity.INFO : Severity.WARNING,
                  node,
                  text,
                  "Bind each call with onBehalfOf(replyTo) or asService(), and set actormesh.context = explicit."));
      case "heap" ->
          Symptom.of(
              new MeshFinding(
                  FindingCode.HEAP,
                  Severity.WARNING,
                  node,
                  text,
                  "Take a heap dump with 'jcmd <pid> GC.heap_dump <file>', and restart the node. If the dump shows no leak, raise -Xmx."));
      default ->
          Symptom.of(
              new MeshFinding(
                  FindingCode.WARNING,
                  Severity.WARNING,
                  node,
                  warning,
                  "See the node's log for details."));
    };
  }

  private static String capacityFix(String warning) {
    if (LimitHolders.namesKey(warning)) {
      return "An entity handles one call at a time, so more nodes or a drain do not help. Speed up its handler, spread its work over several keys, or limit the rate per key with a quota.";
    }
    // The adaptive limit is not a setting that an operator could raise.
    return warning.startsWith("The limit overload ")
        ? FailureCode.OVERLOADED.fix()
        : "Find out why the holder's calls are slow or numerous. If they are legitimate, add capacity or raise the limit.";
  }

  private static Symptom about(Pattern service, MeshFinding finding) {
    Matcher matcher = service.matcher(finding.explanation());
    return Symptom.of(finding).in(matcher.find() ? matcher.group(1) : "");
  }
}
