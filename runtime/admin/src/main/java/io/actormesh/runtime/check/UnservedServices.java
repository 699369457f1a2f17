package io.actormesh.runtime.check;

import java.util.stream.Stream;

/** Finds services that have no available endpoint or are in panic mode. */
final class UnservedServices {

  private UnservedServices() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return snapshot.services().stream()
        .filter(service -> service.ready() == 0 || service.panic())
        .filter(service -> !isMoving(service, snapshot))
        .filter(service -> !MissingMajority.suspends(service, snapshot))
        .map(service -> finding(service, snapshot));
  }

  /** Returns whether a service has no instance only because a singleton is being handed over. */
  private static boolean isMoving(ServiceSnapshot service, MeshSnapshot snapshot) {
    return service.schemas().size() > 1
        && service.calls().unsuccessful().isEmpty()
        && snapshot.nodes().stream()
            .anyMatch(node -> node.inTransition() && service.schemas().containsKey(node.name()));
  }

  private static MeshFinding finding(ServiceSnapshot service, MeshSnapshot snapshot) {
    if (service.instances() == 0
        && service.schemas().isEmpty()
        && !service.calls().unsuccessful().isEmpty()) {
      return new MeshFinding(
          FindingCode.NO_ENDPOINT,
          Severity.ERROR,
          "service " + service.name(),
          "The service has no instances.",
          "Start a node that hosts "
              + service.name()
              + ". For an external service, check its discovery settings."
              + (MissingMajority.affectsObserver(snapshot)
                  ? " A stateful service starts only when the mesh has a majority."
                  : ""));
    }
    // Ejections outlast the failures that caused them.
    boolean recovered =
        service.ready() > 0
            && service.calls().total() > 0
            && service.calls().unsuccessful().isEmpty();
    String explanation =
        service.ready() == 0
            ? "Calls to the service fail because 0 of "
                + service.instances()
                + " instances are available."
            : "The service is in panic mode: too many instances are unhealthy, so calls are sent to all instances regardless of health.";
    return new MeshFinding(
        FindingCode.NO_ENDPOINT,
        recovered ? Severity.INFO : Severity.ERROR,
        "service " + service.name(),
        explanation,
        "Run 'meshctl endpoints "
            + service.name()
            + "' to see why each instance receives no calls.");
  }
}
