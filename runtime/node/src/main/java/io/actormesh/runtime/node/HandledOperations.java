package io.actormesh.runtime.node;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Verifies that a builder gets exactly one function for each operation of a contract. */
final class HandledOperations<C> {

  private final ServiceContract<C> contract;
  private final Set<Operation<C>> handled = new HashSet<>();

  HandledOperations(ServiceContract<C> contract) {
    this.contract = contract;
  }

  /** Throws an {@link IllegalStateException} if an operation has no handler. */
  void requireComplete() {
    List<String> missing =
        contract.operations().stream()
            .filter(operation -> !handled.contains(operation))
            .map(operation -> operation.messageType().getSimpleName())
            .toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "Service "
              + contract.name()
              + " has no handler for "
              + String.join(", ", missing)
              + " (expected: one for each operation). Add the missing functions before build()");
    }
  }

  /** Returns the operation of a message, and records that it has a handler. */
  Operation<C> add(Class<?> type, boolean oneWay) {
    String subject = "type: " + type.getName();
    Operation<C> operation =
        contract.operations().stream()
            .filter(each -> each.messageType() == type)
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        subject
                            + " (expected: the message of an operation of service "
                            + contract.name()
                            + ")"));
    if (operation.oneWay() != oneWay) {
      throw new IllegalArgumentException(
          subject
              + (oneWay
                  ? " has a reply (expected: a one-way operation). Use on or onStatus"
                  : " is one-way (expected: an operation with a reply). Use onOneWay"));
    }
    if (!handled.add(operation)) {
      throw new IllegalArgumentException(
          subject
              + " (expected: a message without a handler). It already has a handler, so remove one of the two");
    }
    // The variants of a message share its handler.
    contract.operations().stream().filter(each -> each.messageType() == type).forEach(handled::add);
    return operation;
  }
}
