package io.actormesh.benchmarks.balancers;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.router.balance.LocalitySettings.Mode;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node of {@link ReplicaBenchmark}, which hosts each scenario's service with and without
 * locality. The handlers sleep, so that each actor behaves as if it had its own core. Argument: the
 * seed port.
 */
public final class ReplicaServer {
  /** A load on the first node, and the mean time of a handler. */
  enum Scenario {
    LIGHT(20, 1, 2),
    ONE_INGRESS(200, 1, 10),
    FAN_OUT(5, 12, 10),
    BLOCKING(400, 1, 20),
    SLOW(100, 1, 5),
    FAILING(100, 1, 5),
    COLD(100, 1, 5),
    DRAINING(100, 1, 5);

    final int requestsPerSecond;
    final int callsPerRequest;
    final int millis;

    Scenario(int requestsPerSecond, int callsPerRequest, int millis) {
      this.requestsPerSecond = requestsPerSecond;
      this.callsPerRequest = callsPerRequest;
      this.millis = millis;
    }

    ServiceContract<Work> contract(Mode mode) {
      return ServiceContract.of(
          (this + "-" + mode).toLowerCase(Locale.ROOT).replace('_', '-'), Work.class);
    }
  }

  /** A call whose reply is whether the first node has served it. */
  record Work(long nanos, ActorRef<Boolean> replyTo) {}

  static final List<Mode> MODES = List.of(Mode.OFF, Mode.EVEN);
  private static final int SLOWDOWN = 10;
  private static final double COLD_CALLS = 100;

  private ReplicaServer() {}

  public static void main(String[] arguments) throws IOException {
    start("127.0.0.1:" + arguments[0]);
    Backend.awaitParent();
    System.exit(0);
  }

  /** Starts a node, which is the first if it has no seeds. That node hosts a cold service later. */
  static MeshNode start(String seeds) {
    MeshNodeBuilder node =
        MeshNode.builder()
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
    for (Scenario scenario : Scenario.values()) {
      for (Mode mode : MODES) {
        ServiceContract<Work> contract = scenario.contract(mode);
        node.config(
            ConfigFactory.parseMap(
                    Map.of("balance.locality.mode", mode.name().toLowerCase(Locale.ROOT)))
                .atPath("actormesh.services." + contract.name()));
        if (scenario == Scenario.BLOCKING) {
          node.hostWith(contract, clients -> function(clients, contract, seeds.isEmpty()));
        } else if (scenario != Scenario.COLD || !seeds.isEmpty()) {
          node.host(contract, () -> behavior(scenario, seeds.isEmpty()));
        }
      }
    }
    return node.start();
  }

  /** Returns the service as a function, because one actor could not serve its load. */
  private static Behavior<Work> function(
      ServiceClients clients, ServiceContract<Work> contract, boolean first) {
    return clients
        .handlers(contract)
        .on(
            Work.class,
            Work::replyTo,
            (work, unused) -> {
              TimeUnit.NANOSECONDS.sleep(work.nanos());
              return first;
            })
        .build();
  }

  static Behavior<Work> behavior(Scenario scenario, boolean first) {
    AtomicInteger calls = new AtomicInteger();
    return Behaviors.receiveMessage(
        work -> {
          if (first && scenario == Scenario.FAILING) {
            MeshReplies.reply(
                work.replyTo(), CompletableFuture.failedFuture(new IOException("disk failure")));
          } else {
            TimeUnit.NANOSECONDS.sleep(
                (long) (work.nanos() * (first ? slowdown(scenario, calls.getAndIncrement()) : 1)));
            work.replyTo().tell(first);
          }
          return Behaviors.same();
        });
  }

  private static double slowdown(Scenario scenario, int calls) {
    return switch (scenario) {
      case SLOW -> SLOWDOWN;
      case COLD -> Math.pow(SLOWDOWN, Math.max(0, 1 - calls / COLD_CALLS));
      default -> 1;
    };
  }
}
