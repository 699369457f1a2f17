package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The declaration of a service that a node hosts.
 *
 * @param placement where the service's instances run
 * @param keyed the placement of a keyed service, or empty if the service is not keyed
 * @param behavior creates the behavior of an instance or, for a keyed service, of the entity with
 *     the given key
 * @param essential filters the stored types, and omits those whose values can be rebuilt, such as
 *     the snapshots of a {@code DurableEntity}. A later release must be able to read the remaining
 *     types
 */
public record Hosting<C>(
    ServiceContract<C> contract,
    Placement placement,
    Optional<KeyedPlacement> keyed,
    BiFunction<ServiceClients, String, Behavior<C>> behavior,
    boolean deduplicatesAll,
    UnaryOperator<List<StoredType>> essential) {

  public Hosting(
      ServiceContract<C> contract,
      Placement placement,
      Optional<KeyedPlacement> keyed,
      BiFunction<ServiceClients, String, Behavior<C>> behavior) {
    this(contract, placement, keyed, behavior, false, UnaryOperator.identity());
  }

  public Hosting(
      ServiceContract<C> contract,
      Placement placement,
      Function<ServiceClients, Behavior<C>> behavior) {
    this(contract, placement, Optional.empty(), (clients, key) -> behavior.apply(clients));
  }

  /**
   * Creates the behavior of an instance. A {@link LinkageError}, such as a missing class, is
   * wrapped in an exception so that only this service fails; Pekko exits the JVM when an actor
   * throws such an error.
   */
  public Behavior<C> create(ServiceClients clients) {
    return create(clients, "");
  }

  /**
   * Creates the behavior of the entity with the given key. A {@link LinkageError} is wrapped in an
   * {@link IllegalStateException}.
   */
  public Behavior<C> create(ServiceClients clients, String key) {
    try {
      return behavior.apply(clients, key);
    } catch (LinkageError e) {
      throw new IllegalStateException("Failed to create the behavior: " + e, e);
    }
  }

  /** Returns the types that the entities store, which are empty unless the service is keyed. */
  public List<Class<?>> stored() {
    return keyed.map(KeyedPlacement::stored).orElse(List.of());
  }

  public static Optional<Hosting<?>> find(List<Hosting<?>> hostings, String service) {
    return hostings.stream().filter(each -> each.contract().name().equals(service)).findFirst();
  }

  public boolean isStateless() {
    return keyed().isEmpty() && !placement().isSingle();
  }

  /** Returns the cluster role of the nodes that can run the given singleton. */
  public static String singletonRole(String service) {
    return "actormesh-single-" + service;
  }
}
