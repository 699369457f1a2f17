package io.actormesh.runtime.check;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A service whose calls fail although none of its dependencies does, and the callers that it
 * affects.
 *
 * @param callers the direct and indirect callers, the direct ones first
 */
record Incident(ServiceSnapshot service, List<String> callers) {

  /** The failures that an unreachable or exhausted node causes. */
  private static final Set<FailureCode> NODE_FAILURES =
      EnumSet.of(
          FailureCode.ENDPOINT_LOST,
          FailureCode.NO_ROUTE,
          FailureCode.NO_MAJORITY,
          FailureCode.DEADLINE,
          FailureCode.MOVING,
          FailureCode.MOVING_LIMIT,
          FailureCode.NO_CREDIT);

  /** The failures that continue for a moment after the removal of a node. */
  private static final Set<FailureCode> LOST_NODE =
      EnumSet.of(FailureCode.ENDPOINT_LOST, FailureCode.MOVING, FailureCode.MOVING_LIMIT);

  /** The failures of calls that wait too long. */
  private static final Set<FailureCode> DELAYS =
      EnumSet.of(
          FailureCode.DEADLINE,
          FailureCode.MOVING,
          FailureCode.MOVING_LIMIT,
          FailureCode.QUEUE_FULL,
          FailureCode.OVERLOADED,
          FailureCode.CALLER_LIMIT,
          FailureCode.NO_CREDIT);

  /** The advice for the failures that an external service causes. */
  private static final Map<FailureCode, String> EXTERNAL_FIXES =
      Map.of(
          FailureCode.SERVICE_FAILED,
              "Find the cause in the external service's own log, and repair or remove the failing endpoints.",
          FailureCode.NO_ROUTE,
              "Check that the external service is running, and that its addresses and TLS settings are correct.",
          FailureCode.ENDPOINT_LOST,
              "Check whether the external service restarts, closes connections or exceeds the request's timeout.",
          FailureCode.DEADLINE,
              "Speed up the external service, or raise its deadline and the deadlines of all affected callers.");

  /** Returns the incidents, the one with the most failed calls first. */
  static List<Incident> findAll(MeshSnapshot snapshot) {
    Map<String, ServiceSnapshot> failing = new TreeMap<>();
    snapshot.services().stream()
        .filter(Incident::isFailing)
        .forEach(service -> failing.put(service.name(), service));
    addDependencies(failing, snapshot);
    List<Incident> candidates =
        failing.values().stream()
            .map(service -> new Incident(service, callersOf(service, failing)))
            .toList();
    return candidates.stream()
        .filter(candidate -> candidates.stream().noneMatch(other -> other.isDeeperThan(candidate)))
        .sorted(Comparator.comparingLong(incident -> -failures(incident.service())))
        .toList();
  }

  static boolean isFailing(ServiceSnapshot service) {
    return new Incident(service, List.of()).ratio().isSignificant();
  }

  /**
   * Adds the dependencies that account for the failures of a failing service. A dependency with
   * more traffic than its caller can be below the threshold itself.
   */
  private static void addDependencies(Map<String, ServiceSnapshot> failing, MeshSnapshot snapshot) {
    Deque<ServiceSnapshot> pending = new ArrayDeque<>(failing.values());
    while (!pending.isEmpty()) {
      ServiceSnapshot caller = pending.remove();
      for (ServiceSnapshot service : snapshot.services()) {
        if (service.calls().callers().contains(caller.name())
            && 2 * failures(service) >= failures(caller)
            && failing.putIfAbsent(service.name(), service) == null) {
          pending.add(service);
        }
      }
    }
  }

  private static long failures(ServiceSnapshot service) {
    return service.calls().unsuccessful().values().stream().mapToLong(Long::longValue).sum();
  }

  private static List<String> callersOf(
      ServiceSnapshot service, Map<String, ServiceSnapshot> failing) {
    List<String> found = new ArrayList<>(List.of(service.name()));
    for (int i = 0; i < found.size(); i++) {
      ServiceSnapshot next = failing.get(found.get(i));
      if (next != null) {
        new TreeSet<>(next.calls().callers())
            .stream().filter(caller -> !found.contains(caller)).forEachOrdered(found::add);
      }
    }
    return List.copyOf(found.subList(1, found.size()));
  }

  /** Returns whether the other service depends on this one. In a cycle, the name decides. */
  private boolean isDeeperThan(Incident other) {
    return callers.contains(other.service.name())
        && (!other.callers.contains(service.name())
            || service.name().compareTo(other.service.name()) < 0);
  }

  private FailureRatio ratio() {
    return new FailureRatio(service.calls().unsuccessful(), service.calls().total());
  }

  private FailureCode code() {
    return ratio().mainCode().orElse(FailureCode.INTERNAL);
  }

  /** Returns whether a symptom explains the failures. */
  boolean isCausedBy(Symptom symptom) {
    boolean own = symptom.services().contains(service.name());
    boolean onHost = service.schemas().containsKey(symptom.node());
    return switch (symptom.code()) {
      case NO_MAJORITY -> own || code() == FailureCode.NO_MAJORITY;
      case DATABASE ->
          service.calls().failed().containsKey(FailureCode.STATE_UNAVAILABLE.code())
              || code() == FailureCode.VIEW_UNAVAILABLE
              || (service.keyed() && DELAYS.contains(code()));
      case UNREACHABLE ->
          symptom.finding().severity() == Severity.ERROR
              && onHost
              && NODE_FAILURES.contains(code());
      case LOST -> own || LOST_NODE.contains(code());
      case HEAP -> onHost && (NODE_FAILURES.contains(code()) || DELAYS.contains(code()));
      case CONFIGURATION ->
          own
              && code() == FailureCode.FORBIDDEN
              && service.differences().stream()
                  .anyMatch(each -> each.setting().startsWith("access."));
      case CONTRACTS -> own && symptom.finding().severity() == Severity.ERROR;
      case NO_ENDPOINT -> own && service.ready() == 0;
      case STUCK, HANDOFF, FAULTS -> own && DELAYS.contains(code());
      case CAPACITY -> own && symptom.kind() == NodeWarning.Kind.BUSY_KEY;
      default -> false;
    };
  }

  /** Returns whether a symptom is a consequence of the failures. */
  boolean explains(Symptom symptom, MeshSnapshot snapshot) {
    boolean affected =
        symptom.services().contains(service.name())
            || callers.stream().anyMatch(symptom.services()::contains);
    return switch (symptom.code()) {
      case SLOW, CAPACITY -> affected;
      case NO_ENDPOINT -> affected && isInPanicMode(symptom, snapshot);
      case LIMITS -> callers.contains(MeshCaller.ingress(symptom.node()));
      default -> false;
    };
  }

  private static boolean isInPanicMode(Symptom symptom, MeshSnapshot snapshot) {
    return snapshot.services().stream()
        .anyMatch(
            each -> symptom.services().contains(each.name()) && each.panic() && each.ready() > 0);
  }

  /** Returns the sentences that describe the failed calls and their callers. */
  String impact(boolean namesService) {
    String calls =
        "the calls to "
            + (namesService ? service.name() : "the service")
            + (isRejected() ? " are being rejected" : " are failing");
    List<String> names =
        callers.stream()
            .filter(caller -> !caller.isEmpty())
            .map(caller -> MeshCaller.isIngress(caller) ? "the ingress" : caller)
            .distinct()
            .toList();
    return ratio().describe(calls)
        + (names.isEmpty() ? "" : " Affected callers: " + MeshCheck.list(names) + ".");
  }

  private boolean isRejected() {
    return service.calls().rejected().containsKey(code().code());
  }

  /** Returns the finding for an incident that no other symptom explains. */
  MeshFinding finding(MeshSnapshot snapshot) {
    List<String> endpoints = snapshot.external().get(service.name());
    String externalFix = EXTERNAL_FIXES.get(code());
    if (endpoints != null && externalFix != null) {
      return new MeshFinding(
          FindingCode.FAILURES,
          Severity.ERROR,
          "service " + service.name(),
          impact(false)
              + " The service is external"
              + (endpoints.isEmpty() ? "" : ": " + MeshCheck.list(endpoints))
              + ".",
          externalFix
              + " Run 'meshctl failures --service "
              + service.name()
              + "' to see the calls.");
    }
    return new MeshFinding(
        isRejected() ? FindingCode.LIMITS : FindingCode.FAILURES,
        isRejected() ? Severity.WARNING : Severity.ERROR,
        "service " + service.name(),
        impact(false) + " " + ratio().meaning(),
        fix());
  }

  private String fix() {
    String failures = "Run 'meshctl failures --service " + service.name() + "' to see ";
    return switch (code()) {
      case DEADLINE ->
          failures
              + "the phase. If the calls are queued, add instances. Otherwise, speed up "
              + service.name()
              + " or its dependencies, or raise its deadline and the deadlines of all affected callers.";
      case FORBIDDEN ->
          failures + "the denied calls, and allow them in the service's access rules.";
      default -> ratio().fix();
    };
  }
}
