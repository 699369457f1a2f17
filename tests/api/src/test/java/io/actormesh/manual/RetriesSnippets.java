package io.actormesh.manual;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The code of docs/how-to/retries.md. */
final class RetriesSnippets {

  private RetriesSnippets() {}

  sealed interface Command {}

  record Find(String name, ActorRef<StatusReply<Product>> replyTo) implements Command {}

  record Product(String name) {}

  static ServiceContract<Command> contract() {
    return ServiceContract.builder("catalog", Command.class)
        .operation(Find.class, OperationBuilder::idempotent)
        .build();
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  static void calls(ServiceClient<Command> client, ActorRef<?> replyTo) {
    client.onBehalfOf(replyTo).withDeadline(Duration.ofMillis(800)).askWithStatus(Find::new, "mug");

    client
        .onBehalfOf(replyTo)
        .askWithStatus(Find::new, "mug")
        .exceptionally(failure -> lastKnown("mug"));
  }

  static Product lastKnown(String name) {
    return new Product(name);
  }
}
