package io.actormesh.runtime.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.internal.EntityRefImpl;
import org.apache.pekko.cluster.sharding.typed.internal.EntityTypeKeyImpl;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding$;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterShardingSetup;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * A decorator of Pekko's sharding extension whose {@code entityRefFor} also finds the keyed
 * services of this node, so that entities that call each other need no change. A type key selects
 * the service with the same message class. Types that the application starts with {@code init} stay
 * with Pekko.
 *
 * <p>Pekko offers a setup that replaces the extension, but no public way to create a reference with
 * the equality of an {@code EntityRef}, so this class uses the internal implementation.
 */
final class KeyedSharding extends ClusterSharding
    implements org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding {

  private final org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding pekko;
  private final ClusterSharding pekkoJava;
  private final Supplier<List<ServiceClient<?>>> services;
  private final Set<String> initialized = ConcurrentHashMap.newKeySet();
  private final Map<EntityTypeKeyImpl<?>, org.apache.pekko.actor.ActorRef> regions =
      new ConcurrentHashMap<>();

  private KeyedSharding(ActorSystem<?> system, Supplier<List<ServiceClient<?>>> services) {
    this.pekko = ClusterSharding$.MODULE$.createExtension(system);
    this.pekkoJava = (ClusterSharding) pekko;
    this.services = services;
  }

  /**
   * Adds the extension to a setup, unless the application has replaced the extension itself.
   *
   * @param services returns the clients of the keyed services that this node hosts
   */
  static ActorSystemSetup install(
      ActorSystemSetup setup, Supplier<List<ServiceClient<?>>> services) {
    return setup.get(ClusterShardingSetup.class).isPresent()
        ? setup
        : setup.withSetup(new ClusterShardingSetup(system -> new KeyedSharding(system, services)));
  }

  /** Returns a reference to an entity of a keyed service, or null if Pekko handles the type. */
  @SuppressWarnings("unchecked") // Both APIs have one implementation of their type keys.
  private <M> @Nullable EntityRefImpl<M> find(Object typeKey, String entityId) {
    var key = (EntityTypeKeyImpl<M>) typeKey;
    var region =
        initialized.contains(key.name()) ? null : regions.computeIfAbsent(key, this::region);
    return region == null ? null : new EntityRefImpl<>(region, entityId, key, Option.empty());
  }

  private org.apache.pekko.actor.@Nullable ActorRef region(EntityTypeKeyImpl<?> key) {
    List<ServiceClient<?>> sameClass =
        services.get().stream()
            .filter(client -> client.contract().protocol().getName().equals(key.messageClassName()))
            .toList();
    if (sameClass.size() > 1) {
      throw new IllegalStateException(
          "The entity type "
              + key.name()
              + " matches several keyed services: "
              + sameClass.stream().map(client -> client.contract().name()).toList()
              + ". Select one with MeshSharding.entityRefFor.");
    }
    return sameClass.isEmpty()
        ? null
        : Adapter.toClassic(MeshSharding.shardRegion(sameClass.get(0)));
  }

  @Override
  public <M> EntityRef<M> entityRefFor(EntityTypeKey<M> typeKey, String entityId) {
    EntityRefImpl<M> keyed = find(typeKey, entityId);
    return keyed == null ? pekkoJava.entityRefFor(typeKey, entityId) : keyed;
  }

  @Override
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefFor(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey, String entityId) {
    EntityRefImpl<M> keyed = find(typeKey, entityId);
    return keyed == null ? pekko.entityRefFor(typeKey, entityId) : keyed;
  }

  @Override
  public <M> EntityRef<M> entityRefFor(
      EntityTypeKey<M> typeKey, String entityId, String dataCenter) {
    return pekkoJava.entityRefFor(typeKey, entityId, dataCenter);
  }

  @Override
  public <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M> entityRefFor(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> typeKey,
      String entityId,
      String dataCenter) {
    return pekko.entityRefFor(typeKey, entityId, dataCenter);
  }

  @Override
  public <M, E> ActorRef<E> init(Entity<M, E> entity) {
    initialized.add(entity.typeKey().name());
    return pekkoJava.init(entity);
  }

  @Override
  public <M, E> ActorRef<E> init(
      org.apache.pekko.cluster.sharding.typed.scaladsl.Entity<M, E> entity) {
    initialized.add(entity.typeKey().name());
    return pekko.init(entity);
  }

  @Override
  public ActorRef<ClusterShardingQuery> shardState() {
    return pekko.shardState();
  }

  @Override
  public ShardAllocationStrategy defaultShardAllocationStrategy(ClusterShardingSettings settings) {
    return pekko.defaultShardAllocationStrategy(settings);
  }
}
