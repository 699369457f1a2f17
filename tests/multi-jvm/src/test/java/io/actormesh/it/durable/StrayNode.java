package io.actormesh.it.durable;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An application with a persistent counter, and a singleton that prints the times at which it runs.
 * Tests also compile this class against the previous release.
 */
public final class StrayNode {

  public record Add(String id, ActorRef<Integer> replyTo) {}

  public record Added(int amount) {}

  public record Total(int value) {}

  public record Tick() {}

  private StrayNode() {}

  public static void main(String[] args) {
    ServiceContract<Add> counters = ServiceContract.of("counter", Add.class);
    MeshNode.builder()
        .host(
            counters,
            Placement.keyed("id").storing(Added.class),
            id -> new Counter(PersistenceId.of("counter", id)))
        .host(ServiceContract.of("clock", Tick.class), Placement.single(), StrayNode::clock)
        .expose(counters)
        .routes(context -> Directives.path("ping", () -> Directives.complete("pong")))
        .start();
  }

  private static Behavior<Tick> clock() {
    UUID instance = UUID.randomUUID();
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), Duration.ofMillis(200));
          return Behaviors.receiveMessage(
              tick -> {
                System.out.println("TICK " + instance + " " + System.nanoTime());
                return Behaviors.same();
              });
        });
  }

  private static final class Counter extends EventSourcedBehavior<Add, Added, Total> {

    Counter(PersistenceId id) {
      super(id);
    }

    @Override
    public Total emptyState() {
      return new Total(0);
    }

    @Override
    public CommandHandler<Add, Added, Total> commandHandler() {
      return (total, add) -> Effect().persist(new Added(1)).thenReply(add.replyTo(), Total::value);
    }

    @Override
    public EventHandler<Total, Added> eventHandler() {
      return (total, added) -> new Total(total.value() + added.amount());
    }
  }
}
