package io.actormesh.benchmarks.fanout;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The leaf service of the fan-out, which delays 1% of its replies by 1 second, and the main class
 * of a JVM that hosts it. Argument: the seed port.
 */
public final class Leaf {

  static final ServiceContract<Command> PLAIN = contract("plain");
  static final ServiceContract<Command> HEDGED = contract("hedged");
  static final int INSTANCES = 4;

  private static final String SETTINGS =
      "actormesh.services { default.instances = " + INSTANCES + ", hedged.hedge-after = p97 }";

  /** The protocol. */
  public sealed interface Command {}

  public record Read(int key, ActorRef<Value> replyTo) implements Command {}

  public record Value(int key) {}

  private Leaf() {}

  public static void main(String[] arguments) throws IOException {
    var unused =
        node("127.0.0.1:" + arguments[0])
            .host(PLAIN, Leaf::create)
            .host(HEDGED, Leaf::create)
            .start();
    Backend.awaitParent();
    Runtime.getRuntime().halt(0);
  }

  static MeshNodeBuilder node(String seeds) {
    return MeshNode.builder()
        .config(ConfigFactory.parseString(SETTINGS).withFallback(BenchConfig.mesh()))
        .environment(
            Map.of(
                "MESH_PORT",
                "0",
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_SEEDS",
                seeds));
  }

  private static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Read.class, OperationBuilder::idempotent)
        .build();
  }

  private static Behavior<Command> create() {
    SplittableRandom random = new SplittableRandom();
    return Behaviors.receive(
        (context, command) -> {
          Read read = (Read) command;
          Value value = new Value(read.key());
          if (random.nextInt(100) == 0) {
            var unused = context.scheduleOnce(Duration.ofSeconds(1), read.replyTo(), value);
          } else {
            read.replyTo().tell(value);
          }
          return Behaviors.same();
        });
  }
}
