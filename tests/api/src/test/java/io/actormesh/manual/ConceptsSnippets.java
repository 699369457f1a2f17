package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/concepts/concepts.md. */
final class ConceptsSnippets {

  public sealed interface Command {}

  public record Greet(String name, ActorRef<Greeting> replyTo) implements Command {}

  public record Greeting(String text) {}

  static final class Greeter {
    public static final ServiceContract<Command> CONTRACT =
        ServiceContract.of("greeter", Command.class);

    private Greeter() {}

    static Behavior<Command> create() {
      return Behaviors.ignore();
    }
  }

  private ConceptsSnippets() {}

  static MeshNode start() {
    MeshNode node =
        MeshNode.builder()
            .host(Greeter.CONTRACT, Greeter::create) // runs the service on this node
            .expose(Greeter.CONTRACT) // accepts HTTP requests for the service on this node
            .start();
    return node;
  }

  static CompletableFuture<Greeting> call(MeshNode node) {
    CompletableFuture<Greeting> greeting =
        node.client(Greeter.CONTRACT).asService().ask(replyTo -> new Greet("Ann", replyTo));
    return greeting;
  }
}
