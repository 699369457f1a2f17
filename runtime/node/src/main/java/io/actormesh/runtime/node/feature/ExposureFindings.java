package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.plan.Hosting;
import java.util.List;
import java.util.stream.Collectors;

/** Reports the operations of an exposed service that HTTP clients cannot call. */
final class ExposureFindings {

  private ExposureFindings() {}

  /**
   * Checks an exposed service. Its placement is known only if this node's builder declares it.
   *
   * @param declared the services that are declared on the builder
   */
  static void check(ExposedService<?> exposed, List<Hosting<?>> declared, Findings findings) {
    checkReferences(exposed.contract(), findings);
    for (Hosting<?> hosting : declared) {
      if (hosting.contract().name().equals(exposed.contract().name())) {
        checkEntityKey(exposed, hosting, findings);
      }
    }
  }

  private static void checkReferences(ServiceContract<?> contract, Findings findings) {
    String skipped =
        contract.operations().stream()
            .filter(operation -> operation.usesReferences() && !operation.internal())
            .map(Operation::name)
            .sorted()
            .collect(Collectors.joining(", "));
    if (!skipped.isEmpty()) {
      findings.add(
          Finding.warning(
              contract.name(),
              "expose",
              "these operations have no HTTP route because their messages or replies contain an"
                  + " ActorRef: "
                  + skipped,
              "Mark them as internal() in the contract to remove this warning"));
    }
  }

  private static void checkEntityKey(
      ExposedService<?> exposed, Hosting<?> hosting, Findings findings) {
    KeyedPlacement keyed = hosting.keyed().orElse(null);
    boolean needsKey = keyed != null && !keyed.hasField();
    if (needsKey == exposed.passesEntityKey()) {
      return;
    }
    String problem;
    String fix;
    if (keyed == null) {
      problem = "the routes declare entityKey(), but the service is not keyed";
      fix = "Remove entityKey(), or host the service with Placement.keyed()";
    } else if (keyed.hasField()) {
      problem =
          "the routes declare entityKey(), but the key is the message component '"
              + keyed.field()
              + "'";
      fix = "Remove entityKey(), and bind that component like any other";
    } else {
      problem =
          "the service is hosted with Placement.keyed(), but its HTTP routes have no entity key";
      fix =
          "Declare each route with the key in its path, as in http.get(\"/items/{id}\", Get.class,"
              + " route -> route.entityKey(\"id\"))";
    }
    findings.add(Finding.error(hosting.contract().name(), "expose", problem, fix));
  }
}
