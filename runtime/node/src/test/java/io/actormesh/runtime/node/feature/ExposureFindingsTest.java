package io.actormesh.runtime.node.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class ExposureFindingsTest {

  sealed interface Command {}

  record Read(ActorRef<String> replyTo) implements Command {}

  record Open(ActorRef<Handle> replyTo) implements Command {}

  record Listen(ActorRef<String> listener, ActorRef<String> replyTo) implements Command {}

  record Attach(ActorRef<Handle> replyTo) implements Command {}

  record Handle(ActorRef<String> session) {}

  @Test
  void warnsOnceAboutPublicOperationsWithReferences() {
    ServiceContract<Command> contract =
        ServiceContract.builder("radio", Command.class)
            .operation(Attach.class, operation -> operation.internal())
            .build();
    Findings findings = new Findings();

    ExposureFindings.check(ExposedService.of(contract), List.of(), findings);

    assertThat(findings.warnings())
        .singleElement()
        .asString()
        .contains("radio", "ActorRef: listen, open.");
  }
}
