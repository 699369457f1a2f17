package io.actormesh.runtime.client;

import io.actormesh.runtime.host.instance.KeyedMessage;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.testkit.javadsl.TestEntityRef;

/**
 * Adapters that let code written for Pekko Cluster Sharding call and implement a keyed service.
 * This class requires {@code pekko-cluster-sharding-typed}, which is an optional dependency.
 */
public final class MeshSharding {

  private static final UnaryOperator<Object> OPEN_ENVELOPE = MeshSharding::openEnvelope;

  private MeshSharding() {}

  /**
   * Returns a reference to an entity, as a replacement for {@code ClusterSharding.entityRefFor}. It
   * sends its messages to {@code client.forKey(entityId).ref()}. Unlike that reference, it is equal
   * only to itself and cannot be serialized.
   *
   * @param typeKey the value of {@link EntityRef#getTypeKey()}; the client selects the service
   */
  public static <C> EntityRef<C> entityRefFor(
      ServiceClient<C> client, EntityTypeKey<C> typeKey, String entityId) {
    // EntityRef must not be extended, and this factory is Pekko's only public way to create one
    // from an ActorRef. It is in the main artifact and needs no test kit.
    return TestEntityRef.of(typeKey, entityId, client.forKey(entityId).ref());
  }

  /**
   * Returns a reference that sends each message to the entity that its envelope names, as a
   * replacement for the result of {@code ClusterSharding.init}. In all other respects, it behaves
   * like {@link ServiceClient#ref()}.
   *
   * @throws IllegalArgumentException if the client was not created by a node
   */
  public static <C> ActorRef<ShardingEnvelope<C>> shardRegion(ServiceClient<C> client) {
    if (client instanceof RoutedClient<C> routed) {
      return routed.ref(OPEN_ENVELOPE);
    }
    throw new IllegalArgumentException(
        "client: " + client.getClass().getName() + " (expected: a client created by a node)");
  }

  /**
   * Returns the behavior of an entity that is created from an {@link EntityContext}, as a
   * replacement for {@code Entity.of}. Return it from the factory of a keyed service.
   *
   * <p>If the entity sends {@link ClusterSharding.Passivate} to the context's shard, the node stops
   * it after its pending calls have finished, or after 5 seconds. Later calls wait and then go to a
   * new actor. The entity receives {@code PostStop}, but no stop message.
   */
  public static <C> Behavior<C> entity(
      EntityTypeKey<C> typeKey, String entityId, Function<EntityContext<C>, Behavior<C>> factory) {
    return Behaviors.setup(
        context -> factory.apply(new EntityContext<>(typeKey, entityId, shardOf(context))));
  }

  private static Object openEnvelope(Object message) {
    return message instanceof ShardingEnvelope<?> envelope && envelope.message() != null
        ? new RefCalls.Addressed(
            Objects.requireNonNullElse(envelope.entityId(), ""), envelope.message())
        : message;
  }

  private static ActorRef<ClusterSharding.ShardCommand> shardOf(ActorContext<?> context) {
    ActorRef<Object> parent = Adapter.toTyped(Adapter.toClassic(context).parent());
    ActorRef<Object> deadLetters = context.getSystem().deadLetters();
    ActorPath parentPath = parent.path();
    return VirtualRef.create(
            context.getSystem(),
            () -> parentPath.child("$shard"),
            command -> {
              if (command instanceof ClusterSharding.Passivate<?> passivate) {
                parent.tell(new KeyedMessage.Passivate(passivate.entity()));
              } else {
                deadLetters.tell(command);
              }
            })
        .typed();
  }
}
