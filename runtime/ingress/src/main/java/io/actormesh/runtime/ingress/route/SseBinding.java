package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import java.util.List;
import java.util.Optional;

/** Validates the server-sent event options of a route. */
public final class SseBinding<C> {

  private final ServiceContract<C> contract;
  private final ContractFindings findings;

  public SseBinding(ServiceContract<C> contract, ContractFindings findings) {
    this.contract = contract;
    this.findings = findings;
  }

  /**
   * Returns the operation to which the options apply, or adds findings and returns empty if the
   * options are invalid.
   */
  public Optional<Operation<C>> bind(Class<? extends C> message, SseComponents declared) {
    int initialCount = findings.count();
    Optional<Operation<C>> operation =
        new RouteBinding<>(contract, findings).findOperation(message);
    operation.ifPresent(found -> check(found, declared));
    return findings.count() == initialCount ? operation : Optional.empty();
  }

  private void check(Operation<C> operation, SseComponents declared) {
    Optional<Shape> element = operation.replyElement();
    if (element.isEmpty()) {
      findings.add(
          operation.messageType().getSimpleName() + " does not reply with a stream",
          "Declare the reply reference as ActorRef<Source<T, NotUsed>>, or remove the sse() call");
      return;
    }
    declared.id().ifPresent(name -> checkElement(element.get(), name, "id"));
    declared.event().ifPresent(name -> checkElement(element.get(), name, "event"));
    declared.lastEventId().ifPresent(name -> checkMessage(operation, name));
  }

  private void checkElement(Shape element, String name, String field) {
    if (ElementText.of(element, name).isEmpty()) {
      findings.add(
          field
              + " '"
              + name
              + "' is not a scalar component of the stream elements, or is hidden from JSON",
          "Use a component of "
              + element.rawType().getSimpleName()
              + " that is a string, a number or an enum");
    }
  }

  private void checkMessage(Operation<C> operation, String name) {
    List<Component> components = operation.message().components();
    boolean valid =
        components.stream().anyMatch(c -> c.name().equals(name) && RouteBinding.isText(c.shape()));
    if (!valid) {
      findings.add(
          "lastEventId '" + name + "' is not a scalar component of the message",
          "Use a component of " + operation.messageType().getSimpleName());
    }
  }
}
