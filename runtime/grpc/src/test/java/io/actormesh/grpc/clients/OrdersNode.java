package io.actormesh.grpc.clients;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/** The main class of the nodes that external clients call. It has every kind of gRPC method. */
public final class OrdersNode {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("orders", Command.class);

  sealed interface Command {}

  record Place(String itemName, int quantity, ActorRef<StatusReply<Receipt>> replyTo)
      implements Command {}

  record Count(int upTo, ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  record Sum(long start, Source<Long, NotUsed> amounts, ActorRef<Long> replyTo)
      implements Command {}

  record Shout(Source<String, NotUsed> lines, ActorRef<Source<String, NotUsed>> replyTo)
      implements Command {}

  record Receipt(String node, Map<String, Integer> items, State state, Instant due) {}

  enum State {
    BOOKED
  }

  private OrdersNode() {}

  public static void main(String[] args) {
    var unused =
        MeshNode.builder()
            .host(CONTRACT, () -> Behaviors.setup(context -> orders(context.getSystem())))
            .expose(CONTRACT)
            .start();
  }

  private static Behavior<Command> orders(ActorSystem<?> system) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Place place) {
            place.replyTo().tell(place(place));
          } else if (command instanceof Count count) {
            count.replyTo().tell(Source.range(1, count.upTo()));
          } else if (command instanceof Sum sum) {
            var unused =
                sum.amounts()
                    .runFold(sum.start(), Long::sum, system)
                    .thenAccept(sum.replyTo()::tell);
          } else if (command instanceof Shout shout) {
            shout.replyTo().tell(shout.lines().map(line -> line.toUpperCase(Locale.ROOT)));
          }
          return Behaviors.same();
        });
  }

  private static StatusReply<Receipt> place(Place order) {
    if (order.quantity() > 100) {
      return StatusReply.error("out of stock");
    }
    return StatusReply.success(
        new Receipt(
            String.valueOf(System.getenv("MESH_NODE")),
            Map.of(order.itemName(), order.quantity()),
            State.BOOKED,
            Instant.parse("2030-01-01T00:00:00Z")));
  }
}
