package io.actormesh.runtime.client;

import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.jetbrains.annotations.ApiStatus;

/**
 * The installer of {@link KeyedSharding}, which can be loaded only if the application has the
 * optional dependency {@code pekko-cluster-sharding-typed}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ShardingSetup {

  private static final String TYPED_SHARDING =
      "/org/apache/pekko/cluster/sharding/typed/ShardingEnvelope.class";

  private ShardingSetup() {}

  /**
   * Adds the extension to a setup if the dependency is present.
   *
   * @param services returns the clients of the keyed services that this node hosts
   */
  public static ActorSystemSetup addTo(
      ActorSystemSetup setup, Supplier<List<ServiceClient<?>>> services) {
    return ShardingSetup.class.getResource(TYPED_SHARDING) == null
        ? setup
        : KeyedSharding.install(setup, services);
  }
}
