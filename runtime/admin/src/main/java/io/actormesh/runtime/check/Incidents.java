package io.actormesh.runtime.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Combines the symptoms of each incident into one finding, which names the deepest cause. */
final class Incidents {

  /** The types of causes, the deepest first. */
  private static final List<FindingCode> CAUSES =
      List.of(
          FindingCode.NO_MAJORITY,
          FindingCode.DATABASE,
          FindingCode.UNREACHABLE,
          FindingCode.HEAP,
          FindingCode.CONFIGURATION,
          FindingCode.CONTRACTS,
          FindingCode.STUCK,
          FindingCode.HANDOFF,
          FindingCode.LOST,
          FindingCode.NO_ENDPOINT,
          FindingCode.FAULTS,
          FindingCode.CAPACITY);

  private Incidents() {}

  /** Returns a finding for each incident, followed by the symptoms that belong to none. */
  static List<MeshFinding> of(MeshSnapshot snapshot, List<Symptom> symptoms) {
    List<Incident> incidents = Incident.findAll(snapshot);
    // One cause, such as the database, can make several services fail.
    Map<Symptom, List<Incident>> byCause = new LinkedHashMap<>();
    List<MeshFinding> findings = new ArrayList<>();
    for (Incident incident : incidents) {
      causeOf(incident, symptoms)
          .ifPresentOrElse(
              cause -> byCause.computeIfAbsent(cause, unused -> new ArrayList<>()).add(incident),
              () ->
                  findings.add(
                      withHolders(incident.finding(snapshot), List.of(incident), symptoms)));
    }
    byCause.forEach(
        (cause, caused) -> findings.add(withHolders(finding(cause, caused), caused, symptoms)));
    symptoms.stream()
        .filter(symptom -> !byCause.containsKey(symptom))
        .filter(
            symptom ->
                incidents.stream().noneMatch(incident -> incident.explains(symptom, snapshot)))
        .filter(
            symptom ->
                symptom.code() != FindingCode.NO_ENDPOINT
                    || incidents.stream().noneMatch(incident -> incident.isCausedBy(symptom)))
        .forEach(symptom -> findings.add(symptom.finding()));
    return findings;
  }

  private static Optional<Symptom> causeOf(Incident incident, List<Symptom> symptoms) {
    return symptoms.stream()
        .filter(incident::isCausedBy)
        .min(Comparator.comparingInt(symptom -> CAUSES.indexOf(symptom.code())));
  }

  private static MeshFinding finding(Symptom cause, List<Incident> incidents) {
    MeshFinding finding = cause.finding();
    String impact =
        incidents.stream().map(incident -> incident.impact(true)).collect(Collectors.joining(" "));
    return new MeshFinding(
        finding.code(),
        Severity.ERROR,
        finding.about(),
        cause.code() == FindingCode.NO_MAJORITY
            ? finding.explanation() + " " + impact
            : impact + " Cause: " + finding.explanation(),
        finding.fix());
  }

  /** Adds the holders of the limits that reject the calls of the failing services. */
  private static MeshFinding withHolders(
      MeshFinding finding, List<Incident> incidents, List<Symptom> symptoms) {
    if (finding.code() != FindingCode.LIMITS
        && finding.code() != FindingCode.FAILURES
        && finding.code() != FindingCode.CAPACITY) {
      return finding;
    }
    String holders =
        symptoms.stream()
            .filter(symptom -> symptom.code() == FindingCode.CAPACITY)
            .filter(
                symptom ->
                    incidents.stream()
                        .anyMatch(
                            incident -> symptom.services().contains(incident.service().name())))
            .map(symptom -> " " + symptom.finding().explanation())
            .filter(text -> !finding.explanation().contains(text))
            .distinct()
            .limit(5)
            .collect(Collectors.joining());
    return new MeshFinding(
        finding.code(),
        finding.severity(),
        finding.about(),
        finding.explanation() + holders,
        finding.fix());
  }
}
