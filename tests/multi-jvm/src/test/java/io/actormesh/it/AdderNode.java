package io.actormesh.it;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;

/** A node with a service that adds the numbers of a request stream. */
public final class AdderNode {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("adder", Command.class);

  sealed interface Command {}

  record Sum(Source<Long, NotUsed> numbers, ActorRef<Long> replyTo) implements Command {}

  private AdderNode() {}

  private static Behavior<Command> create() {
    return Behaviors.receive(
        (context, command) -> {
          Sum sum = (Sum) command;
          var unused =
              sum.numbers()
                  .runFold(0L, Long::sum, context.getSystem())
                  .thenAccept(sum.replyTo()::tell);
          return Behaviors.same();
        });
  }

  public static void main(String[] args) {
    MeshNode.builder().host(CONTRACT, AdderNode::create).start();
  }
}
