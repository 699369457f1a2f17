package io.actormesh.runtime.admin;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.membership.registry.PeerActors;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Changes the traffic weight of a service on any node. Each node handles weight changes with an
 * actor that has the same path on every node. The names of the message classes are part of the wire
 * format.
 */
public final class WeightOrders {

  private static final String NAME = "actormesh-weight-orders";

  private WeightOrders() {}

  record Order(String service, int weight, ActorRef<Answer> replyTo) implements ControlMessage {}

  record Answer(String problem) implements ControlMessage {}

  /**
   * Starts the actor that handles weight changes. Must be called only once per actor system.
   *
   * @param setWeight changes the weight of a service on this node; throws {@link
   *     IllegalArgumentException} if the change is invalid
   * @return a client that can change weights on any node of the mesh, including this node
   */
  public static NodeWeight start(
      ActorSystem<?> system, BiFunction<String, Integer, CompletionStage<Done>> setWeight) {
    PeerActors<Order> nodes = PeerActors.serve(system, NAME, order -> apply(order, setWeight));
    return (address, service, weight) ->
        nodes
            .at(address)
            .<Answer>ask(replyTo -> new Order(service, weight, replyTo), DrainOrders.TIMEOUT)
            .thenApply(Answer::problem);
  }

  private static void apply(
      Order order, BiFunction<String, Integer, CompletionStage<Done>> setWeight) {

    try {
      var unused =
          setWeight
              .apply(order.service(), order.weight())
              .thenAccept(done -> order.replyTo().tell(new Answer("")));
    } catch (IllegalArgumentException e) {
      order.replyTo().tell(new Answer(String.valueOf(e.getMessage())));
    }
  }
}
