package io.actormesh.membership.pekko;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorSettings;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * The Distributed Data replicator that holds the registry, the policies and the identities of the
 * state databases.
 *
 * <p>If the configuration contains {@value #SECTION}, the mesh runs a separate replicator and
 * leaves Pekko's default replicator to the application. Otherwise, the mesh uses the default
 * replicator. Nodes share this data only if they use the same replicator.
 */
public final class MeshReplicator implements Extension {

  /** The section that overrides Pekko's default settings for the separate replicator. */
  public static final String SECTION = "actormesh.cluster.replicator";

  /** The settings of Pekko's default replicator. */
  public static final String PEKKO_SECTION = "pekko.cluster.distributed-data";

  /** The timeout for a response from the local replicator. This is Pekko's default. */
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

  private static final ExtensionId<MeshReplicator> ID =
      new ExtensionId<>() {
        @Override
        public MeshReplicator createExtension(ActorSystem<?> system) {
          return new MeshReplicator(system);
        }
      };

  private final ActorRef<Replicator.Command> replicator;

  private MeshReplicator(ActorSystem<?> system) {
    Config config = system.settings().config();
    this.replicator =
        config.hasPath(SECTION) ? start(system, config) : DistributedData.get(system).replicator();
  }

  private static ActorRef<Replicator.Command> start(ActorSystem<?> system, Config config) {
    Config settings =
        config.getConfig(SECTION).withFallback(PekkoDefaults.section(config, PEKKO_SECTION));
    return system.systemActorOf(
        Replicator.behavior(ReplicatorSettings.create(settings)),
        "actormesh-replicator",
        DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
  }

  /** Returns the mesh's replicator. */
  public static ActorRef<Replicator.Command> of(ActorSystem<?> system) {
    return ID.apply(system).replicator;
  }

  /** Returns a behavior that is created with a message adapter for the mesh's replicator. */
  public static <A, B extends ReplicatedData> Behavior<A> withAdapter(
      Function<ReplicatorMessageAdapter<A, B>, Behavior<A>> factory) {
    return Behaviors.setup(
        context ->
            factory.apply(
                new ReplicatorMessageAdapter<>(
                    context, ID.apply(context.getSystem()).replicator, ASK_TIMEOUT)));
  }

  /** Returns the address with which this node updates replicated data. */
  public static SelfUniqueAddress selfAddress(ActorSystem<?> system) {
    return new SelfUniqueAddress(Cluster.get(system).selfMember().uniqueAddress());
  }
}
