package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/how-to/singletons.md. */
final class SingletonsSnippets {

  private SingletonsSnippets() {}

  sealed interface Command {}

  static final class Sequence {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("sequence", Command.class);

    private Sequence() {}

    record Next(ActorRef<Long> replyTo) implements Command {}

    static Behavior<Command> create() {
      return Behaviors.ignore();
    }

    static Behavior<Command> create(long fencingToken) {
      return Behaviors.ignore();
    }
  }

  static void hostWithToken(MeshNodeBuilder builder) {
    builder.hostWith(
        Sequence.CONTRACT, Placement.single(), clients -> Sequence.create(clients.fencingToken()));
  }

  static MeshNode start() {
    MeshNode node =
        MeshNode.builder().host(Sequence.CONTRACT, Placement.single(), Sequence::create).start();
    return node;
  }
}
