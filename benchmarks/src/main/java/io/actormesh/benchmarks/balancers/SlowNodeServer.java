package io.actormesh.benchmarks.balancers;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The main class of a server JVM in {@link SlowNodeBenchmark}. It hosts one service per balancer,
 * each of which waits for an exponentially distributed time, as if it queried a database.
 * Arguments: {@code <seed port> <mean service time in ms> <balancer> …}.
 */
public final class SlowNodeServer {

  /** The number of calls that an instance processes concurrently. The mesh queues the rest. */
  static final int SLOTS = 4;

  sealed interface Command {}

  record Query(ActorRef<Result> replyTo) implements Command {}

  record Result(int meanMillis) {}

  private SlowNodeServer() {}

  public static void main(String[] arguments) throws IOException {
    int meanMillis = Integer.parseInt(arguments[1]);
    List<String> balancers = List.of(arguments).subList(2, arguments.length);
    MeshNodeBuilder node = builder("127.0.0.1:" + arguments[0], balancers);
    balancers.forEach(balancer -> node.host(contract(balancer), () -> behavior(meanMillis)));
    node.start();
    Backend.awaitParent();
    System.exit(0);
  }

  static ServiceContract<Command> contract(String balancer) {
    return ServiceContract.of(balancer, Command.class);
  }

  /** Returns a node builder. Slow start is disabled, because all servers start at the same time. */
  static MeshNodeBuilder builder(String seeds, List<String> balancers) {
    StringBuilder config = new StringBuilder("pekko.loglevel = WARNING\n");
    for (String balancer : balancers) {
      config.append(
          """
          actormesh.services.%s {
            balance { algorithm = %1$s, slow-start.window = 0 s }
            throttle.instance-in-flight = %d
          }
          """
              .formatted(balancer, SLOTS));
    }
    return MeshNode.builder()
        .config(
            ConfigFactory.parseString(config.toString())
                .withFallback(ConfigFactory.load())
                .resolve())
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

  private static Behavior<Command> behavior(int meanMillis) {
    SplittableRandom random = new SplittableRandom();
    return Behaviors.receive(Command.class)
        .onMessage(
            Query.class,
            query -> {
              long nanos = (long) (random.nextExponential() * meanMillis * 1e6);
              CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                  .execute(() -> query.replyTo().tell(new Result(meanMillis)));
              return Behaviors.same();
            })
        .build();
  }
}
