package io.actormesh.runtime.node.feature;

import static java.util.Objects.requireNonNull;

import io.actormesh.router.CallAttribute;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.FieldPath;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.List;

/** Reports an error if a service's routing key refers to a message field that does not exist. */
final class KeyFindings {

  private static final String BALANCE_KEY = "balance.key";

  private KeyFindings() {}

  /**
   * Checks that at least one operation has the field that the {@code balance.key} policy refers to.
   */
  static void check(ServiceContract<?> contract, ConfiguredPolicies policies, Findings findings) {
    CallAttribute key = policies.of(contract.name()).current().balance().key().orElse(null);
    if (key != null
        && key.kind() == CallAttribute.Kind.ARGUMENT
        && !anyOperationHasField(contract, key.name())) {
      findings.add(
          Finding.error(
              "actormesh.services." + contract.name() + "." + BALANCE_KEY,
              requireNonNull(policies.effective(contract.name()).values().get(BALANCE_KEY))
                  .origin(),
              "no operation of "
                  + contract.name()
                  + " has a single-valued field '"
                  + key.name()
                  + "'",
              "Specify a message field, such as argument:id, or a nested field, such as"
                  + " argument:customer.id"));
    }
  }

  /** Checks that every message type of a keyed service has the key field. */
  static void checkKeyed(Hosting<?> hosting, Findings findings) {
    String field =
        hosting.keyed().filter(KeyedPlacement::hasField).map(KeyedPlacement::field).orElse("");
    List<String> operationsWithoutKey =
        hosting.contract().operations().stream()
            .filter(operation -> FieldPath.of(operation.message(), field).isEmpty())
            .map(Operation::name)
            .sorted()
            .toList();
    if (!field.isEmpty() && !operationsWithoutKey.isEmpty()) {
      findings.add(
          Finding.error(
              hosting.contract().name(),
              "Placement.keyed",
              "key field '"
                  + field
                  + "' is missing or not single-valued in "
                  + String.join(", ", operationsWithoutKey),
              "Add a record component with that name, such as a String, to every message of the"
                  + " service, use a field that all messages have as the key, or use"
                  + " Placement.keyed() and pass the key with client.forKey(key)"));
    }
  }

  private static boolean anyOperationHasField(ServiceContract<?> contract, String field) {
    return contract.operations().stream()
        .anyMatch(operation -> FieldPath.of(operation.message(), field).isPresent());
  }
}
