package io.actormesh.benchmarks.keyed;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * Measures bursts of {@code tell} to one entity in another JVM, behind a proxy that adds a
 * round-trip time. An ask ends each burst, and verifies that all its messages have arrived in
 * order. A burst fits into Artery's default queue, which would drop further messages.
 *
 * <p>Arguments: the round-trip time in milliseconds (default 2), and the number of alternating
 * rounds of 2 s (default 12). The result is the median of the second half of the rounds.
 */
public final class TellBenchmark {
  /** The protocol of the entity. */
  public sealed interface Command extends Echo.Wire {}

  /** One message of a burst. */
  public record Add(String text, int number) implements Command {}

  /** Replies with the number of messages that have arrived in order, and starts the next burst. */
  public record Count(String text, ActorRef<Integer> replyTo) implements Command {}

  private static final int BURST = 2_000;
  private static final ServiceContract<Command> CONTRACT = ServiceContract.of("log", Command.class);
  private static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "log");

  private TellBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    Duration roundTrip = Duration.ofMillis(arguments.length > 0 ? Long.parseLong(arguments[0]) : 2);
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 12;
    MeshNode node = node("").start();
    int seed = KeyedBenchmark.freePort();
    ClusterSharding sharding = sharding(BenchConfig.pekko(seed, seed));
    startHost("mesh", node.clusterPort(), roundTrip);
    startHost("pekko", seed, roundTrip);
    List<RecipientRef<Command>> entities =
        List.of(
            node.client(CONTRACT).asService().forKey("k").ref(), sharding.entityRefFor(TYPE, "k"));
    double[][] rates = new double[2][rounds];
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < 2; i++) {
        rates[i][round] = measure(entities.get(i), node.system());
      }
      print("round " + (round + 1), rates[0][round], rates[1][round]);
    }
    print("median", warmMedian(rates[0]), warmMedian(rates[1]));
    Runtime.getRuntime().halt(0);
  }

  private static void print(String label, double mesh, double pekko) {
    System.out.printf(
        Locale.ROOT,
        "%s: Actormesh %.0f, Cluster Sharding %.0f messages/s (%.2f)%n",
        label,
        mesh,
        pekko,
        mesh / pekko);
  }

  private static double warmMedian(double[] rates) {
    return Arrays.stream(rates).skip(rates.length / 2).sorted().toArray()[rates.length / 4];
  }

  private static double measure(RecipientRef<Command> entity, ActorSystem<?> system) {
    burst(entity, 0, system);
    long startNanos = System.nanoTime();
    long sent = 0;
    for (; System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(2); sent += BURST) {
      burst(entity, BURST, system);
    }
    return sent * 1e9 / (System.nanoTime() - startNanos);
  }

  private static void burst(RecipientRef<Command> entity, int size, ActorSystem<?> system) {
    for (int number = 0; number < size; number++) {
      entity.tell(new Add(Echo.TEXT, number));
    }
    int received =
        AskPattern.<Command, Integer>ask(
                entity,
                replyTo -> new Count("", replyTo),
                Duration.ofMinutes(1),
                system.scheduler())
            .toCompletableFuture()
            .join();
    if (received != size) {
      throw new IllegalStateException(
          "Only " + received + " of " + size + " messages arrived in order");
    }
  }

  private static void startHost(String kind, int seed, Duration roundTrip) throws IOException {
    int port = KeyedBenchmark.freePort();
    var unused =
        Backends.run(
            EntityHost.class,
            kind,
            String.valueOf(seed),
            String.valueOf(DelayProxy.start(port, roundTrip)),
            String.valueOf(port));
  }

  private static MeshNodeBuilder node(String settings) {
    return MeshNode.builder()
        .config(ConfigFactory.parseString(settings).withFallback(BenchConfig.mesh()))
        .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"));
  }

  private static ClusterSharding sharding(Config config) {
    ClusterSharding sharding =
        ClusterSharding.get(ActorSystem.create(Behaviors.empty(), "raw", config));
    var unused = sharding.init(Entity.of(TYPE, context -> entity()).withRole("host"));
    return sharding;
  }

  private static Behavior<Command> entity() {
    AtomicInteger next = new AtomicInteger();
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Add add) {
            next.compareAndSet(add.number(), add.number() + 1);
          } else {
            ((Count) message).replyTo().tell(next.getAndSet(0));
          }
          return Behaviors.same();
        });
  }

  /** The JVM of an entity. Arguments: the kind, and the ports of the seed, the proxy and itself. */
  public static final class EntityHost {
    private EntityHost() {}

    public static void main(String[] arguments) throws IOException {
      if (arguments[0].equals("mesh")) {
        node("actormesh { discovery.seeds = [\"127.0.0.1:"
                + arguments[1]
                + "\"], link { port = "
                + arguments[2]
                + ", bind-port = "
                + arguments[3]
                + " } }")
            .host(CONTRACT, Placement.keyed(), key -> entity())
            .start();
      } else {
        var unused =
            sharding(
                ConfigFactory.parseString(
                        "pekko { cluster.roles = [host], remote.artery.bind.port = "
                            + arguments[3]
                            + " }")
                    .withFallback(
                        BenchConfig.pekko(
                            Integer.parseInt(arguments[2]), Integer.parseInt(arguments[1]))));
      }
      Backend.awaitParent();
      Runtime.getRuntime().halt(0);
    }
  }
}
