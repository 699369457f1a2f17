package io.actormesh.it.pods;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The application in the pods. It has a stateless route, and a singleton that prints the time every
 * 100 ms. Tests also compile this class against the previous release.
 */
public final class PodApplication {

  private static final ServiceContract<Echo> ECHO = ServiceContract.of("echo", Echo.class);
  private static final ServiceContract<Clock> CLOCK = ServiceContract.of("clock", Clock.class);

  sealed interface Echo {}

  record Repeat(String text, ActorRef<Reply> replyTo) implements Echo {}

  sealed interface Clock {}

  record Identify(ActorRef<Reply> replyTo) implements Clock {}

  sealed interface Internal extends Clock {}

  private record Tick() implements Internal {}

  record Reply(String text) {}

  private PodApplication() {}

  public static void main(String[] args) {
    MeshNode.builder()
        .config(
            ConfigFactory.parseString(
                "actormesh.ingress.access.rules = [{ allow = [anyone], routes = [\"*\"] }]"))
        .host(ECHO, PodApplication::echo)
        .expose(ECHO, http -> http.get("/echo/{text}", Repeat.class))
        .host(CLOCK, Placement.single(), PodApplication::clock)
        .expose(CLOCK, http -> http.get("/singleton", Identify.class))
        .start();
  }

  private static Behavior<Echo> echo() {
    return Behaviors.receive(Echo.class)
        .onMessage(Repeat.class, repeat -> reply(repeat.replyTo(), repeat.text()))
        .build();
  }

  private static Behavior<Clock> clock() {
    return Behaviors.withTimers(
        timers -> {
          String instance = System.getenv("MESH_NODE") + "/" + UUID.randomUUID();
          printTime(instance);
          timers.startTimerWithFixedDelay(new Tick(), Duration.ofMillis(100));
          return Behaviors.receive(Clock.class)
              .onMessage(Identify.class, identify -> reply(identify.replyTo(), instance))
              .onMessage(
                  Tick.class,
                  tick -> {
                    printTime(instance);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static void printTime(String instance) {
    System.out.println("SINGLETON " + instance + " at " + System.currentTimeMillis() + ".");
  }

  private static <T> Behavior<T> reply(ActorRef<Reply> replyTo, String text) {
    replyTo.tell(new Reply(text));
    return Behaviors.same();
  }
}
