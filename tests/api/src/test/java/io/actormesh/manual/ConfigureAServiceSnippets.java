package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/services.md#configuring-a-service. */
final class ConfigureAServiceSnippets {

  private ConfigureAServiceSnippets() {}

  sealed interface Command {}

  record Greet(String name, ActorRef<String> replyTo) implements Command {}

  static ServiceContract<Command> contract() {
    return ServiceContract.builder("greeter", Command.class)
        .operation(Greet.class, op -> op.idempotent().deadline(Duration.ofMillis(500)))
        .build();
  }
}
