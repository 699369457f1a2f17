package io.actormesh.it;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A singleton service that prints a line every 50 ms, so that the logs show when each instance ran
 * even if it received no calls. Tests also compile this class against the previous release.
 */
public final class Beacon {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("beacon", Command.class);

  /** The line that an instance prints when its handler starts to block. */
  static final String BLOCKED = "BEACON BLOCKED";

  private static final Duration INTERVAL = Duration.ofMillis(50);

  sealed interface Command {}

  record Identify(ActorRef<Identity> replyTo) implements Command {}

  /** Makes the handler of the next tick block forever. It continues to print its lines. */
  record Block(ActorRef<Identity> replyTo) implements Command {}

  /**
   * The identity of an actor.
   *
   * @param token the fencing token, or 0 if the actor has none
   */
  record Identity(String node, String instance, long token) {

    static Identity create(long token) {
      return new Identity(System.getenv("MESH_NODE"), UUID.randomUUID().toString(), token);
    }
  }

  sealed interface Internal extends Command {}

  private record Tick() implements Internal {}

  private final Identity identity;
  private boolean blocks;

  private Beacon(Identity identity) {
    this.identity = identity;
  }

  /** Starts a node that hosts only this service, without a fencing token. */
  public static void main(String[] args) {
    MeshNode.builder().host(CONTRACT, Placement.single(), () -> create(0)).expose(CONTRACT).start();
  }

  static Behavior<Command> create(long token) {
    return Behaviors.withTimers(
        timers -> {
          Beacon beacon = new Beacon(Identity.create(token));
          beacon.print();
          timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
          return Behaviors.receive(Command.class)
              .onMessage(Identify.class, identify -> beacon.reply(identify.replyTo()))
              .onMessage(Block.class, beacon::onBlock)
              .onMessage(Tick.class, tick -> beacon.onTick())
              .build();
        });
  }

  private Behavior<Command> onBlock(Block block) {
    blocks = true;
    return reply(block.replyTo());
  }

  private Behavior<Command> reply(ActorRef<Identity> replyTo) {
    replyTo.tell(identity);
    return Behaviors.same();
  }

  private Behavior<Command> onTick() throws InterruptedException {
    print();
    if (blocks) {
      System.out.println(BLOCKED);
    }
    while (blocks) {
      Thread.sleep(INTERVAL.toMillis());
      print();
    }
    return Behaviors.same();
  }

  private void print() {
    System.out.println("BEACON " + identity.instance() + " at " + System.currentTimeMillis() + ".");
  }
}
