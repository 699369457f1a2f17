package io.actormesh.benchmarks.cluster;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * A node with the default settings whose services reply with the process ID. The arguments are the
 * policy directory and the {@link Services}.
 */
public final class ClusterNode {

  /** The services of a node. */
  enum Services {
    /** Only a stateless service. */
    STATELESS,
    /** A stateless service, and entities in memory. */
    KEYED,
    /** A stateless service, and entities in the benchmark's PostgreSQL server. */
    DURABLE
  }

  /** The protocol of both services. */
  public sealed interface Command {}

  /** A request that is not idempotent, so it is not repeated after it may have started. */
  public record Locate(String id, ActorRef<Long> replyTo) implements Command {}

  /** The event that a durable entity stores for each request. */
  public record Located(long pid) {}

  private static final ServiceContract<Command> STATELESS =
      ServiceContract.of("stateless", Command.class);
  private static final ServiceContract<Command> KEYED = ServiceContract.of("keyed", Command.class);
  private static final long PID = ProcessHandle.current().pid();

  private ClusterNode() {}

  public static void main(String[] arguments) throws IOException {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .host(STATELESS, ClusterNode::inMemory)
            .expose(STATELESS, http -> http.post("/stateless/{id}", Locate.class));
    Map<String, String> settings = new HashMap<>(Map.of("policies.directory", arguments[0]));
    Services services = Services.valueOf(arguments[1]);
    if (services == Services.DURABLE) {
      builder.host(KEYED, Placement.keyed("id").storing(Located.class), Durable::new);
      settings.put("state.url", new EventStore().url());
    } else if (services == Services.KEYED) {
      builder.host(KEYED, Placement.keyed("id"), id -> inMemory());
    }
    if (services != Services.STATELESS) {
      builder.expose(KEYED, http -> http.post("/keyed/{id}", Locate.class));
    }
    MeshNode node =
        builder
            .config(
                ConfigFactory.parseMap(settings)
                    .atKey("actormesh")
                    .withFallback(ConfigFactory.load()))
            .start();
    System.out.printf(
        "ready %d %d %d%n", node.clusterPort(), node.httpPort().orElseThrow(), node.adminPort());
    Backend.awaitParent();
    Runtime.getRuntime().halt(0);
  }

  private static Behavior<Command> inMemory() {
    return Behaviors.receiveMessage(
        command -> {
          ((Locate) command).replyTo().tell(PID);
          return Behaviors.same();
        });
  }

  private static final class Durable extends EventSourcedBehavior<Command, Located, Long> {

    Durable(String id) {
      super(PersistenceId.of("keyed", id));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Command, Located, Long> commandHandler() {
      return (state, command) ->
          Effect().persist(new Located(PID)).thenReply(((Locate) command).replyTo(), pid -> pid);
    }

    @Override
    public EventHandler<Long, Located> eventHandler() {
      return (state, event) -> event.pid();
    }
  }
}
