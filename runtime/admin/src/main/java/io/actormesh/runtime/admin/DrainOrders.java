package io.actormesh.runtime.admin;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.membership.registry.PeerActors;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Drains any node of the mesh on request. Each node handles drain requests with an actor that has
 * the same path on every node. The names of the message classes are part of the wire format.
 */
public final class DrainOrders {

  /**
   * The maximum time to wait for the target node's reply. It is shorter than typical client
   * timeouts.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final String NAME = "actormesh-drain-orders";

  private DrainOrders() {}

  record Order(ActorRef<Answer> replyTo) implements ControlMessage {}

  record Answer(boolean begun) implements ControlMessage {}

  /**
   * Starts the actor that handles drain requests. Must be called only once per actor system.
   *
   * @param drain starts draining this node; returns false if the node is already leaving
   * @return a client that can drain any node of the mesh, including this node
   */
  public static NodeDrain start(ActorSystem<?> system, BooleanSupplier drain) {
    PeerActors<Order> nodes =
        PeerActors.serve(
            system, NAME, order -> order.replyTo().tell(new Answer(drain.getAsBoolean())));
    return address -> nodes.at(address).ask(Order::new, TIMEOUT).thenApply(Answer::begun);
  }
}
